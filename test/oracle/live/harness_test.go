package live

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcdscope/etcdscope/test/oracle/await"
)

var (
	etcdscope = sync.OnceValue(func() string { return must(Build("etcdscope")) })
	etcd      = sync.OnceValue(func() string { return must(Build("etcd")) })
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func simulate(t *testing.T, args ...string) *Simulated {
	s := must(StartSimulated(etcdscope(), args...))
	t.Cleanup(func() { check(t, s.Stop()) })
	return s
}

// trial is one side of a comparison: three members, and what their clients have seen.
type trial struct {
	t              *testing.T
	ctx            context.Context
	endpoints      []string
	crash, restart func(member int)
	seen           strings.Builder
}

// compare runs a scenario on real members and on simulated ones. Both must note the same, and at least what is wanted.
func compare(t *testing.T, scenario func(*trial), wanted ...string) {
	members := must(StartReal(etcd()))
	t.Cleanup(func() { check(t, members.Stop()) })
	theirs := &trial{
		endpoints: members.Endpoints,
		crash:     func(member int) { check(t, members.Crash(member)) },
		restart:   func(member int) { check(t, members.Restart(member)) },
	}
	s := simulate(t)
	ours := &trial{
		endpoints: s.Endpoints,
		crash:     func(member int) { must(s.Do(fmt.Sprint("crash n", member))) },
		restart:   func(member int) { must(s.Do(fmt.Sprint("restart n", member))) },
	}

	want, got := theirs.run(t, scenario), ours.run(t, scenario)
	if got != want {
		t.Errorf("on the simulator:\n%s\non etcd:\n%s", got, want)
	}
	for _, text := range wanted {
		if !strings.Contains(want, text) {
			t.Errorf("the scenario never got to %q:\n%s", text, want)
		}
	}
}

func (r *trial) run(t *testing.T, scenario func(*trial)) string {
	ctx, cancel := context.WithTimeout(t.Context(), await.Patience)
	defer cancel()
	r.t, r.ctx = t, ctx
	for member := 1; member <= members; member++ {
		r.awaitRead(r.connect(member))
	}
	scenario(r)
	return r.seen.String()
}

func (r *trial) note(what ...any) { fmt.Fprintln(&r.seen, what...) }

// connect returns a client of some members, or of all.
func (r *trial) connect(only ...int) *clientv3.Client {
	endpoints := r.endpoints
	if len(only) > 0 {
		endpoints = nil
	}
	for _, member := range only {
		endpoints = append(endpoints, r.endpoints[member-1])
	}
	c := must(clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()}))
	r.t.Cleanup(func() { _ = c.Close() })
	return c
}

func (r *trial) awaitRead(c *clientv3.Client) {
	check(r.t, await.Until("a read succeeds", func() bool {
		_, err := c.Get(r.ctx, "any")
		return err == nil
	}))
}

// awaitKeys waits until a prefix has so many keys.
func (r *trial) awaitKeys(c *clientv3.Client, prefix string, count int64) {
	check(r.t, await.Until(fmt.Sprint(prefix, " has keys: ", count), func() bool {
		response, err := c.Get(r.ctx, prefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
		return err == nil && response.Count == count
	}))
}

func (r *trial) leader() (member int) {
	c := r.connect()
	check(r.t, await.Until("there is a leader", func() bool {
		for i, endpoint := range r.endpoints {
			if status := must(c.Status(r.ctx, endpoint)); status.Leader == status.Header.MemberId {
				member = i + 1
			}
		}
		return member != 0
	}))
	return member
}

// later starts a call that blocks, and returns where its result will be.
func later(call func() error) <-chan error {
	result := make(chan error, 1)
	go func() { result <- call() }()
	return result
}
