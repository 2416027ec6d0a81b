package classtest

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	commandEvery = 100 * time.Millisecond
	commandsMax  = 500 // of a run; then the teacher begins another
)

// Result is what Load has measured.
type Result struct {
	Students, Commands int
	Median, P99, Most  time.Duration // from the teacher's sending until all students have a command
}

func (r Result) String() string {
	return fmt.Sprintf("%d students, %d commands; time until all students have a command: median %v, p99 %v, max %v",
		r.Students, r.Commands, r.Median, r.P99, r.Most)
}

// Load lets a teacher give commands all the time while, if attacked, a hostile student does what it can. It fails the
// test if a student misses a command, or gets one out of order.
func Load(t testing.TB, home string, students int, lasts time.Duration, attacked bool) Result {
	c := open(t, home)
	teacher := enter(t, home, c.Code, c.Key)
	pages := make([]*page, students)
	for i := range pages {
		pages[i] = enter(t, home, c.Code, "student "+strconv.Itoa(i))
	}
	go func() {
		for { // the teacher's page reads what it is told
			if _, err := teacher.read(); err != nil {
				return
			}
		}
	}()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if attacked {
		go attack(ctx, home, c.Code)
	}

	commands := int(lasts / commandEvery)
	sent, arrived := make([]time.Time, commands), make([][]time.Time, students)
	var all sync.WaitGroup
	for i, p := range pages {
		all.Go(func() { arrived[i] = p.follow(commands) })
	}
	r := Result{Students: students, Commands: commands}
	tick := time.NewTicker(commandEvery)
	defer tick.Stop()
	for n := range commands {
		<-tick.C
		m := &wire.Moment{Keep: n % commandsMax, New: []wire.Command{{At: int64(n), Text: "put a " + strconv.Itoa(n)}}}
		if m.Keep == 0 {
			m.Run = "#v=1&seed=" + strconv.Itoa(n+1)
		}
		sent[n] = time.Now()
		teacher.say(class.Request{Kind: class.Show, Moment: m})
	}
	all.Wait()
	took := make([]time.Duration, commands)
	for _, times := range arrived {
		for n, at := range times {
			took[n] = max(took[n], at.Sub(sent[n]))
		}
	}
	slices.Sort(took)
	r.Median, r.P99, r.Most = took[commands/2], took[commands*99/100], took[commands-1]
	return r
}

// follow reads until the last command has come, and returns when each came.
func (p *page) follow(commands int) []time.Time {
	times := make([]time.Time, 0, commands)
	last := uint64(0)
	for len(times) < commands {
		a, err := p.read()
		if err != nil {
			p.Errorf("a student is disconnected after %d commands: %v", len(times), err)
			return times
		}
		m := a.Moment
		if m == nil {
			continue
		}
		if want := "put a " + strconv.Itoa(len(times)); m.N != last+1 || len(m.New) != 1 || m.New[0].Text != want {
			p.Errorf("after moment %d a student gets %+v, want %s", last, m, want)
			return times
		}
		last = m.N
		times = append(times, time.Now())
	}
	return times
}

// attack is a hostile student: it pretends to be the teacher, sends garbage, far too much, and as fast as it can; when
// it is thrown out, it comes back.
func attack(ctx context.Context, home, code string) {
	show, err := wire.Encode(&class.Request{Version: class.Version, Kind: class.Show, Moment: first()})
	if err != nil {
		panic(err)
	}
	enter, err := wire.Encode(&class.Request{Version: class.Version, Kind: class.Enter, Key: "mallory"})
	if err != nil {
		panic(err)
	}
	large := []byte(strings.Repeat("x", 900<<10))
	for ctx.Err() == nil {
		conn, _, err := websocket.Dial(ctx, live(home, code), nil)
		if err != nil {
			continue
		}
		for n := 0; err == nil; n++ {
			err = conn.Write(ctx, websocket.MessageBinary, [][]byte{enter, show, []byte("garbage"), large}[n%4])
		}
		_ = conn.CloseNow()
	}
}
