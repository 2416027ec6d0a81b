package classtest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Crash runs a class in which the teacher gives ten commands a second, and has the server killed and restarted halfway
// through. Each student answers a question and sends a run: some just before the kill, some while the server is down,
// and some afterward. It fails the test if a command, an answer or a run is lost or counted twice.
func Crash(t *testing.T, home string, students int, lasts time.Duration, kill, restart func()) Result {
	c := open(t, home)
	enter(t, home, c.Code, c.Key).deliver(class.Request{Kind: class.Ask, Ask: question()}, class.Delivery{ID: "ask"})
	ctx, cancel := context.WithTimeout(t.Context(), lasts+10*patience)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()

	commands := int(lasts / commandEvery)
	teacher := &leader{}
	running.Go(func() { stayConnected(ctx, live(home, c.Code), c.Key, teacher.connected, func([]byte) {}) })
	var entered, finished sync.WaitGroup
	firstReceipt := make(chan struct{}, 1)
	followers := make([]*follower, students)
	for i := range followers {
		f := &follower{name: "student " + strconv.Itoa(i), commands: commands, receipt: firstReceipt,
			entered: sync.OnceFunc(entered.Done), finished: sync.OnceFunc(finished.Done)}
		followers[i] = f
		entered.Add(1)
		finished.Add(1)
		running.Go(func() {
			defer f.entered()
			defer f.finished()
			stayConnected(ctx, live(home, c.Code), f.name, f.connected, f.receive)
		})
	}
	entered.Wait()

	const beforeKill, whileDown, afterRestart, groups = 0, 1, 2, 3
	submit := func(group int) {
		for i := group; i < students; i += groups {
			followers[i].submit(ctx)
		}
	}
	halfway := make(chan struct{})
	sent := make([]time.Time, commands)
	running.Go(func() {
		tick := time.NewTicker(commandEvery)
		defer tick.Stop()
		for n := range commands {
			<-tick.C
			if n == commands/2 {
				close(halfway)
			}
			sent[n] = time.Now()
			teacher.command(ctx, n)
		}
	})
	<-halfway
	submit(beforeKill)
	select { // The worst moment is right after a receipt.
	case <-firstReceipt:
	case <-ctx.Done():
	}
	kill()
	submit(whileDown)
	restart()
	submit(afterRestart)
	finished.Wait()
	if ctx.Err() != nil {
		t.Fatal("some students never got all commands and receipts")
	}

	a := enter(t, home, c.Code, c.Key).last
	names := map[string]bool{}
	for _, run := range a.Runs {
		names[run.Name] = true
	}
	if len(a.Runs) != students || len(names) != students || !slices.Equal(a.Counts, []int{0, students}) {
		t.Errorf("the teacher has %d runs from %d students and the answers %v, want %d each", len(a.Runs), len(names),
			a.Counts, students)
	}
	cancel()
	running.Wait()
	took := make([]time.Duration, commands)
	for _, f := range followers {
		if f.err != nil {
			t.Errorf("%s: %v", f.name, f.err)
		}
		for n, at := range f.arrived {
			took[n] = max(took[n], at.Sub(sent[n]))
		}
	}
	slices.Sort(took)
	return Result{Students: students, Commands: commands, Median: took[commands/2], P99: took[commands*99/100],
		Most: took[commands-1]}
}

// stayConnected keeps a page in a class until ctx ends, backing off between attempts as static/class.js does.
func stayConnected(ctx context.Context, address, key string, connected func(context.Context, *websocket.Conn),
	receive func([]byte)) {
	const minPause, maxPause = 500 * time.Millisecond, 15 * time.Second
	const maxMessageBytes = 4 << 20
	for pause := time.Duration(0); ctx.Err() == nil; {
		if conn, _, err := websocket.Dial(ctx, address, nil); err == nil {
			conn.SetReadLimit(maxMessageBytes)
			send(ctx, conn, class.Request{Kind: class.Enter, Key: key}, class.Delivery{})
			connected(ctx, conn)
			for _, data, err := conn.Read(ctx); err == nil; _, data, err = conn.Read(ctx) {
				pause = 0
				receive(data)
			}
			_ = conn.CloseNow()
		}
		pause = min(maxPause, max(2*pause, minPause))
		select {
		case <-ctx.Done():
		case <-time.After(pause/2 + rand.N(pause/2)):
		}
	}
}

// send ignores errors, because the reader of a broken connection reconnects and everything is sent again.
func send(ctx context.Context, conn *websocket.Conn, q class.Request, d class.Delivery) {
	if conn != nil {
		_ = conn.Write(ctx, websocket.MessageBinary, class.EncodeRequest(q, d))
	}
}

func commandText(n int) string { return "put a " + strconv.Itoa(n) }

// leader is the teacher's page.
type leader struct {
	mu   sync.Mutex
	conn *websocket.Conn
	tape []wire.Command
}

func (l *leader) connected(ctx context.Context, conn *websocket.Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.conn = conn
	send(ctx, conn, class.Request{Kind: class.Show, Moment: &wire.Moment{Run: "#v=1", New: l.tape}}, class.Delivery{})
}

func (l *leader) command(ctx context.Context, n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.tape = append(l.tape, wire.Command{At: int64(n), Text: commandText(n)})
	send(ctx, l.conn, class.Request{Kind: class.Show, Moment: &wire.Moment{Keep: n, New: l.tape[n:]}}, class.Delivery{})
}

// follower is a student's page.
type follower struct {
	name              string
	commands          int
	receipt           chan<- struct{}
	entered, finished func()

	mu      sync.Mutex
	conn    *websocket.Conn
	pending map[string]class.Request // by ID; nil before submit
	arrived []time.Time              // of each command
	err     error
}

func (f *follower) submit(ctx context.Context) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.pending = map[string]class.Request{"answer": {Kind: class.Choose, Choice: 1},
		"run": {Kind: class.Send, Name: f.name, Link: "#v=1&members=3&seed=7&a=1200000+put+color+red&t=2500000"}}
	f.sendPending(ctx)
}

func (f *follower) connected(ctx context.Context, conn *websocket.Conn) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.conn = conn
	f.sendPending(ctx)
}

func (f *follower) sendPending(ctx context.Context) {
	for id, q := range f.pending {
		send(ctx, f.conn, q, class.Delivery{ID: id, Asked: 1})
	}
}

func (f *follower) receive(data []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.entered()
	a, report, err := class.DecodeAnswer(data)
	if err == nil && a.Refused != "" {
		err = fmt.Errorf("refused: %s", a.Refused)
	}
	if report.Stored != "" {
		delete(f.pending, report.Stored)
		select {
		case f.receipt <- struct{}{}:
		default:
		}
	}
	for i := 0; a.Moment != nil && i < len(a.Moment.New); i++ {
		switch n := a.Moment.Keep + i; {
		case n > len(f.arrived) || a.Moment.New[i].Text != commandText(n):
			err = fmt.Errorf("got %q as command %d, after %d commands", a.Moment.New[i].Text, n, len(f.arrived))
		case n == len(f.arrived):
			f.arrived = append(f.arrived, time.Now())
		}
	}
	if err != nil {
		f.err = err
	}
	if err != nil || len(f.arrived) == f.commands && f.pending != nil && len(f.pending) == 0 {
		f.finished()
	}
}
