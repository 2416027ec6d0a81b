package classtest

import (
	"bytes"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/site"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Suite asks the server whose page is at home, an address that ends with a slash.
func Suite(t *testing.T, home string) {
	for name, test := range map[string]func(*testing.T, string){
		"a lesson": lesson, "pages come back": comeBack, "what is refused": refusals, "a hostile student": hostile,
		"results outlast the class": func(t *testing.T, home string) { Results(t, home, Finish(t, home)) },
	} {
		t.Run(name, func(t *testing.T) { test(t, home) })
	}
}

// first is the Moment that a teacher begins with.
func first() *wire.Moment {
	return &wire.Moment{Run: "#v=1&seed=7", New: []wire.Command{{At: 1000, Text: "put a b"}}, Now: 2000, Rate: 1000}
}

func question() *class.Question {
	return &class.Question{Text: "Which?", Options: []string{"a", "b"}, Right: 1}
}

func isAsked(a class.Answer) bool   { return a.Question != nil }
func hasMoment(a class.Answer) bool { return a.Moment != nil }

func lesson(t *testing.T, home string) {
	c := open(t, home)
	teacher := enter(t, home, c.Code, c.Key)
	ann := enter(t, home, c.Code, "ann")
	if !teacher.last.Teacher || ann.last.Teacher {
		t.Fatalf("the teacher is told %+v, a student %+v", teacher.last, ann.last)
	}
	teacher.await("a student", func(a class.Answer) bool { return a.Students == 1 })
	teacher.say(class.Request{Kind: class.Show, Moment: first()})
	if m := ann.await("a moment", hasMoment).Moment; m.Run != "#v=1&seed=7" || len(m.New) != 1 || m.N != 1 {
		t.Errorf("a student is shown %+v", m)
	}
	teacher.say(class.Request{Kind: class.Show, Moment: &wire.Moment{Keep: 1,
		New: []wire.Command{{At: 3000, Text: "crash n1"}}}})
	if m := ann.await("a difference", hasMoment).Moment; m.Run != "" || m.Keep != 1 || len(m.New) != 1 || m.N != 2 {
		t.Errorf("a student is shown %+v", m)
	}
	if m := enter(t, home, c.Code, "bob").last.Moment; m == nil || m.Run != "#v=1&seed=7" || len(m.New) != 2 || m.N != 2 {
		t.Errorf("who comes late is shown %+v", m)
	}
	teacher.say(class.Request{Kind: class.Ask, Ask: question()})
	if q := ann.await("a question", isAsked).Question; q.Right != -1 {
		t.Errorf("a student is asked %+v", q)
	}
	ann.say(class.Request{Kind: class.Choose, Choice: 1})
	if a := ann.await("a choice", func(a class.Answer) bool { return a.Chosen != nil }); a.Counts != nil {
		t.Errorf("a student sees what others choose: %+v", a)
	}
	teacher.await("a choice", func(a class.Answer) bool { return slices.Equal(a.Counts, []int{0, 1}) })
	teacher.say(class.Request{Kind: class.Reveal})
	if a := ann.await("the counts", isAsked); !slices.Equal(a.Counts, []int{0, 1}) || a.Question.Right != 1 {
		t.Errorf("a student is shown %+v", a)
	}
	ann.say(class.Request{Kind: class.Send, Name: "Ann", Link: "#v=1"})
	teacher.await("a run", func(a class.Answer) bool {
		return slices.Equal(a.Runs, []class.SentRun{{Name: "Ann", Link: "#v=1"}})
	})
	teacher.say(class.Request{Kind: class.Close})
	ann.await("the end", func(a class.Answer) bool { return a.Closed })
	ann.ends()
	connect(t, home, c.Code).refused(class.NoClass)
}

// comeBack loses all connections of a class: the next ones find it as it was.
func comeBack(t *testing.T, home string) {
	c, pages := begin(t, home)
	for _, p := range pages {
		if err := p.conn.Close(websocket.StatusNormalClosure, ""); err != nil {
			t.Error(err)
		}
	}
	Resume(t, home, c)
}

// Begin leaves a class in the middle of a question, with its pages connected.
func Begin(t *testing.T, home string) site.Class {
	c, _ := begin(t, home)
	return c
}

func begin(t *testing.T, home string) (site.Class, []*page) {
	c := open(t, home)
	teacher, ann := enter(t, home, c.Code, c.Key), enter(t, home, c.Code, "ann")
	teacher.say(class.Request{Kind: class.Show, Moment: first()})
	teacher.say(class.Request{Kind: class.Ask, Ask: question()})
	ann.await("a question", isAsked)
	ann.say(class.Request{Kind: class.Choose, Choice: 1})
	teacher.await("a choice", func(a class.Answer) bool { return slices.Equal(a.Counts, []int{0, 1}) })
	return c, []*page{teacher, ann}
}

// Resume enters the class that Begin has left: nothing is lost.
func Resume(t *testing.T, home string, c site.Class) {
	a := enter(t, home, c.Code, "ann").last
	if a.Moment == nil || len(a.Moment.New) != 1 || a.Chosen == nil || *a.Chosen != 1 || a.Question == nil {
		t.Errorf("a student who comes back is told %+v", a)
	}
	teacher := enter(t, home, c.Code, c.Key)
	if a := teacher.last; !a.Teacher || !slices.Equal(a.Counts, []int{0, 1}) {
		t.Errorf("a teacher who comes back is told %+v", a)
	}
	teacher.say(class.Request{Kind: class.Show, Moment: &wire.Moment{Keep: 1}})
	teacher.refused(class.NotWhole)
}

// Idle says nothing in a class until the host has taken it out of its memory: its pages are still connected, and find
// it as it was.
func Idle(t *testing.T, home string, long time.Duration) {
	_, pages := begin(t, home)
	teacher, ann := pages[0], pages[1]
	time.Sleep(long)
	teacher.say(class.Request{Kind: class.Show, Moment: &wire.Moment{Keep: 1}})
	teacher.refused(class.NotWhole) // it does not know any more who has led: so it was out of memory
	teacher.say(class.Request{Kind: class.Show, Moment: first()})
	if m := ann.await("a moment", hasMoment).Moment; m.N != 2 || m.Run != "" || m.Keep != 1 || len(m.New) != 0 {
		t.Errorf("a student is shown %+v", m)
	}
	ann.say(class.Request{Kind: class.Choose, Choice: 0})
	teacher.await("another choice", func(a class.Answer) bool { return slices.Equal(a.Counts, []int{1, 0}) })
}

// Slow lets a student connect who reads nothing, and shows large runs until the server drops that student. Others miss
// nothing.
func Slow(t *testing.T, home string) {
	c := open(t, home)
	teacher, ann := enter(t, home, c.Code, c.Key), enter(t, home, c.Code, "ann")
	enter(t, home, c.Code, "slow")
	teacher.await("two students", func(a class.Answer) bool { return a.Students == 2 })
	dropped := make(chan struct{})
	go func() {
		defer close(dropped)
		for a, err := teacher.read(); err == nil && a.Students == 2; a, err = teacher.read() {
		}
	}()
	large := strings.Repeat("x", 200<<10)
	for n := range 200 {
		teacher.say(class.Request{Kind: class.Show, Moment: &wire.Moment{Run: strconv.Itoa(n) + large}})
		if m := ann.await("a moment", hasMoment).Moment; m.N != uint64(n+1) {
			t.Fatalf("a student is shown moment %d, want %d", m.N, n+1)
		}
		select {
		case <-dropped:
			return
		default:
		}
	}
	t.Error("who does not read is sent 40 MB")
}

func refusals(t *testing.T, home string) {
	c := open(t, home)
	p := connect(t, home, "22222")
	p.refused(class.NoClass)
	p.ends()
	p = connect(t, home, c.Code)
	p.say(class.Request{Kind: class.Show, Moment: first()})
	p.refused(class.Forbidden)
	p.write([]byte("hello"))
	p.refused(class.BadMessage)
	where := "api/classes/" + c.Code + "/live"
	for _, q := range []struct {
		path, origin string
		status       int
		location     string
	}{
		{where, "https://elsewhere.example", http.StatusForbidden, ""},
		{where, "", http.StatusUpgradeRequired, ""},
		{"c/" + c.Code, "", http.StatusFound, home + "#class=" + c.Code},
		{"c/hello", "", http.StatusNotFound, ""},
	} {
		if r := ask(t, "GET", home+q.path, q.origin); r.StatusCode != q.status || r.Header.Get("Location") != q.location {
			t.Errorf("%+v: status %d, %q", q, r.StatusCode, r.Header.Get("Location"))
		}
	}
	// Nobody makes a class with a code and a key of their own.
	if r := ask(t, "POST", home+"api/classes/33333/live", strings.TrimSuffix(home, "/")); r.StatusCode < 400 {
		t.Errorf("status %d", r.StatusCode)
	}
	connect(t, home, "33333").refused(class.NoClass)
}

// ask sends a request with as many bytes as a key's hash has. With an origin it asks for a WebSocket.
func ask(t *testing.T, method, url, origin string) *http.Response {
	t.Helper()
	r, err := http.NewRequest(method, url, strings.NewReader(strings.Repeat("k", 32)))
	if err != nil {
		t.Fatal(err)
	}
	if origin != "" {
		r.Header = http.Header{"Upgrade": {"websocket"}, "Connection": {"Upgrade"}, "Origin": {origin},
			"Sec-Websocket-Version": {"13"}, "Sec-Websocket-Key": {"dGhlIHNhbXBsZSBub25jZQ=="}}
	}
	res, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	res.Body.Close()
	return res
}

// hostile lets a student do what they should not: nobody else notices.
func hostile(t *testing.T, home string) {
	c := open(t, home)
	teacher, ann := enter(t, home, c.Code, c.Key), enter(t, home, c.Code, "ann")
	mallory := enter(t, home, c.Code, "mallory")
	mallory.say(class.Request{Kind: class.Show, Moment: first()})
	mallory.refused(class.Forbidden)
	mallory.write(bytes.Repeat([]byte{0xdd}, 200<<10))
	mallory.refused(class.TooLarge)
	mallory.write([]byte("\xdd\xff\xff\xff\xff"))
	mallory.refused(class.BadMessage)
	for range 50 {
		if mallory.conn.Write(t.Context(), websocket.MessageBinary, []byte("flood")) != nil {
			break
		}
	}
	mallory.refused(class.TooFast)
	mallory.ends()
	teacher.say(class.Request{Kind: class.Show, Moment: first()})
	if a := ann.await("a moment", hasMoment); a.Moment.N != 1 {
		t.Errorf("a student is shown %+v", a)
	}
}
