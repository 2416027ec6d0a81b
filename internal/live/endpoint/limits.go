package endpoint

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/protoadapt"

	"github.com/etcdscope/etcdscope/core/config"
)

// How many calls and how many streams can be open at a time, in the whole cluster.
const (
	CallsMax   = 5_000
	StreamsMax = 5_000
)

// Meter measures memory. Tests supply their own.
type Meter interface {
	// Live returns the bytes that were in use at the last garbage collection.
	Live() int64
	// Collect runs one.
	Collect()
}

// Limits keeps programs from exhausting the process. Real etcd would run out of memory where these refuse, so they use
// its error for overload: "etcdserver: too many requests".
type Limits struct {
	calls, streams counter
	meter          Meter
	budget         int64
	short          atomic.Bool // of memory, at the last look

	large sync.Mutex // lets one large response be built at a time
}

// NewLimits returns limits for a process that the Go runtime keeps within a budget of memory.
func NewLimits(meter Meter, budget int64) *Limits {
	return &Limits{calls: counter{most: CallsMax}, streams: counter{most: StreamsMax}, meter: meter, budget: budget}
}

// counter counts what is open.
type counter struct {
	open atomic.Int64
	most int64
}

func (c *counter) enter() bool {
	if c.open.Add(1) > c.most {
		c.leave()
		return false
	}
	return true
}

func (c *counter) leave() { c.open.Add(-1) }

// usable is what may be in use before requests are refused. The rest of the budget is for garbage.
func (l *Limits) usable() int64 { return l.budget / 8 * 5 }

// While memory is short, the process makes little garbage, so it has to be told to collect.
const (
	lookInterval    = 20 * time.Millisecond
	collectInterval = 2 * time.Second
)

// Watch looks at the memory until ctx ends. It returns an error if refusing requests has not been enough, because the
// simulator's own load does not pass through here.
func (l *Limits) Watch(ctx context.Context, warn func(text string)) error {
	look := time.NewTicker(lookInterval)
	defer look.Stop()
	var collected time.Time
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-look.C:
		}

		if l.short.Load() && time.Since(collected) > collectInterval {
			l.meter.Collect()
			collected = time.Now()
		}
		if err := l.Measure(warn); err != nil {
			return err
		}
	}
}

// Measure is one look of Watch.
func (l *Limits) Measure(warn func(text string)) error {
	live := l.meter.Live()
	isShort := live > l.usable()
	switch wasShort := l.short.Swap(isShort); {
	case live > l.budget+l.budget/2:
		return fmt.Errorf("the cluster holds %d MiB, more than its memory setting of %s", live>>20, config.Size(l.budget))
	case isShort && !wasShort:
		warn(fmt.Sprintf(`Memory is short (%d MiB in use), so new writes and watches fail with "too many requests". `+
			"Compact the history, or start again with a setting above memory=%s.", live>>20, config.Size(l.budget)))
	case wasShort && !isShort:
		warn("There is enough memory again.")
	}
	return nil
}

// admit refuses a method that takes more memory while that is short. Those that free some, or help to find out what is
// wrong, still work.
func (l *Limits) admit(method string) error {
	if !l.short.Load() {
		return nil
	}
	switch method[strings.LastIndexByte(method, '/')+1:] {
	case "Range", "DeleteRange", "Compact", "Defragment", "Status", "Alarm", "MemberList", "Authenticate", "Check",
		"LeaseKeepAlive", "LeaseRevoke", "Unlock", "Resign", "Leader":
		return nil
	}
	return rpctypes.ErrGRPCRequestTooManyRequests
}

// largeSize is the size from which a message has to fit into the remaining memory.
const largeSize = 32 << 10

// admitBody does the same for the body of a request to the gateway, whose length may be unknown.
func (l *Limits) admitBody(length int64) error {
	if l.short.Load() && (length < 0 || length >= largeSize) {
		return rpctypes.ErrGRPCRequestTooManyRequests
	}
	return nil
}

// encode builds and marshals a response of about some size. gRPC keeps it until the program reads it, so a large one is
// refused unless there is room.
func (l *Limits) encode(size int, build func() message) (encoded, error) {
	if size < largeSize {
		return marshal(build())
	}
	l.large.Lock()
	defer l.large.Unlock()
	if l.meter.Live()+int64(size) > l.usable() {
		return nil, rpctypes.ErrGRPCRequestTooManyRequests
	}
	return marshal(build())
}

func marshal(m message) (encoded, error) { return proto.Marshal(protoadapt.MessageV2Of(m)) }
