package class

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/wire"
)

// try sends a request a second after the one before, and returns the code of its refusal, if any.
func (l *lesson) try(conn int, q Request, d Delivery) Code {
	return l.tryBytes(conn, EncodeRequest(q, d))
}

func (l *lesson) tryBytes(conn int, message []byte) (code Code) {
	l.now = l.now.Add(time.Second)
	var last []byte
	l.room.Receive(l.now, conn, message, func(to int, message []byte) {
		if to == conn {
			last = message
		}
	})
	a, _, _ := DecodeAnswer(last) // A request without an answer was accepted.
	return a.Code
}

// visit has a student enter, send one request and leave.
func (l *lesson) visit(student int, q Request) Code {
	const conn = 2
	defer l.room.Leave(l.now, conn, func(int, []byte) {})
	l.try(conn, Request{Key: fmt.Sprint("visitor ", student)}, Delivery{})
	return l.try(conn, q, Delivery{})
}

func TestSizesAtEachLimit(t *testing.T) {
	x := func(n int) string { return strings.Repeat("x", n) }
	// message pads a request's link so that the whole message has n bytes.
	message := func(q Request, n int) []byte {
		q.Link = x(n)
		q.Link = x(2*n - len(EncodeRequest(q, Delivery{})))
		return EncodeRequest(q, Delivery{})
	}
	ask := func(l *lesson, q Question) Code { return l.try(teacherConn, Request{Kind: Ask, Ask: &q}, Delivery{}) }
	for _, c := range []struct {
		name    string
		limit   int
		try     func(l *lesson, n int) Code
		refusal Code
	}{
		{"student's message", 16_384, func(l *lesson, n int) Code {
			return l.tryBytes(studentConn, message(Request{Kind: Send}, n))
		}, TooLarge},
		{"stranger's message", 16_384, func(l *lesson, n int) Code {
			return l.tryBytes(2, message(Request{Kind: Enter, Key: secret}, n))
		}, TooLarge},
		{"teacher's message", 262_144, func(l *lesson, n int) Code {
			return l.tryBytes(teacherConn, message(Request{Kind: Ask}, n))
		}, TooLarge},
		{"teacher's run", 245_760, func(l *lesson, n int) Code {
			const numbers = 72 // what size counts for the numbers of two moments
			return l.try(teacherConn, Request{Kind: Show, Moment: &wire.Moment{Run: x(n - numbers)}}, Delivery{})
		}, TooLarge},
		{"key", 64, func(l *lesson, n int) Code { return l.try(2, Request{Key: x(n)}, Delivery{}) }, BadMessage},
		{"request ID", 32, func(l *lesson, n int) Code {
			return l.try(teacherConn, Request{Kind: Ask}, Delivery{ID: x(n)})
		}, BadMessage},
		{"question ID", 32, func(l *lesson, n int) Code {
			return l.try(teacherConn, Request{Kind: Ask}, Delivery{AskID: x(n)})
		}, BadMessage},
		{"name with a run", 96, func(l *lesson, n int) Code {
			return l.try(studentConn, Request{Kind: Send, Name: x(n), Link: "#v=1"}, Delivery{})
		}, TooLarge},
		{"name with a lesson", 96, func(l *lesson, n int) Code {
			ask(l, *lessonQuestion("S1"))
			return l.try(studentConn, Request{Kind: Choose, Name: x(n)}, Delivery{})
		}, TooLarge},
		{"question", 500, func(l *lesson, n int) Code { return ask(l, Question{x(n), yesOrNo.Options, 0}) }, TooLarge},
		{"option", 500, func(l *lesson, n int) Code { return ask(l, Question{"?", []string{"no", x(n)}, 0}) }, TooLarge},
		{"options", 10, func(l *lesson, n int) Code { return ask(l, Question{"?", make([]string, n), 0}) }, TooLarge},
		{"right option", 1, func(l *lesson, n int) Code { return ask(l, Question{"?", yesOrNo.Options, n}) }, BadMessage},
		{"chosen option", 1, func(l *lesson, n int) Code {
			ask(l, *yesOrNo)
			return l.try(studentConn, Request{Kind: Choose, Choice: n}, Delivery{})
		}, BadMessage},
		{"earlier questions", 131_072, func(l *lesson, n int) Code {
			l.room.history.Polls = []Poll{{Question: Question{Text: x(n)}}}
			l.room.history.Polls[0].Question.Text = x(2*n - len(encode(l.room.history.Polls)))
			return ask(l, *yesOrNo)
		}, TooLarge},
		{"all runs", 1_048_576, func(l *lesson, n int) Code {
			for student := range 65 {
				l.visit(student, Request{Kind: Send, Link: x(16_000)})
			}
			return l.try(studentConn, Request{Kind: Send, Link: x(n - 65*16_000)}, Delivery{})
		}, TooLarge},
	} {
		if got := c.try(newClass(t), c.limit); got != "" {
			t.Errorf("%s: %d is refused as %s", c.name, c.limit, got)
		}
		if got := c.try(newClass(t), c.limit+1); got != c.refusal {
			t.Errorf("%s: %d gives %q, want %q", c.name, c.limit+1, got, c.refusal)
		}
	}
}

func TestCountsAtEachLimit(t *testing.T) {
	run, answer := Request{Kind: Send, Link: "#v=1"}, Request{Kind: Choose}
	for _, c := range []struct {
		name     string
		limit    int
		question *Question
		try      func(l *lesson, i int) Code
		refusal  Code
	}{
		{"pages", 600, nil, func(l *lesson, i int) Code { return l.try(i, Request{Key: fmt.Sprint(i)}, Delivery{}) }, Full},
		{"runs of a student", 8, nil, func(l *lesson, _ int) Code { return l.visit(0, run) }, TooLarge},
		{"runs", 1000, nil, func(l *lesson, i int) Code { return l.visit(i, run) }, TooLarge},
		{"answers", 2000, yesOrNo, func(l *lesson, i int) Code { return l.visit(i, answer) }, TooLarge},
		{"students with lessons", 1500, lessonQuestion("S1"), func(l *lesson, i int) Code { return l.visit(i, answer) },
			TooLarge},
		{"lessons", 64, nil, func(l *lesson, _ int) Code {
			l.try(teacherConn, Request{Key: secret}, Delivery{})
			return l.try(teacherConn, Request{Kind: Ask, Ask: lessonQuestion("S1")}, Delivery{})
		}, TooLarge},
	} {
		l := newLesson(t)
		l.say(teacherConn, Request{Key: secret})
		l.say(teacherConn, Request{Kind: Ask, Ask: c.question})
		l.room.Leave(l.now, teacherConn, l.send)
		for i := 1; i <= c.limit; i++ {
			if got := c.try(l, i); got != "" {
				t.Fatalf("%s: number %d is refused as %s", c.name, i, got)
			}
		}
		if got := c.try(l, c.limit+1); got != c.refusal {
			t.Errorf("%s: number %d gives %q, want %q", c.name, c.limit+1, got, c.refusal)
		}
	}
}

func TestBurstsAtEachLimit(t *testing.T) {
	for _, c := range []struct {
		conn, accepted, tolerated int
		request                   Request
	}{{studentConn, 20, 40, Request{Kind: Choose}}, {teacherConn, 200, 400, Request{Kind: Reveal}}} {
		l := newClass(t)
		l.say(teacherConn, Request{Kind: Ask, Ask: yesOrNo})
		l.now = l.now.Add(time.Minute)
		for n := 1; n <= c.tolerated+1; n++ {
			stays := l.room.Receive(l.now, c.conn, EncodeRequest(c.request, Delivery{}), l.send)
			if tooFast := l.last(c.conn).Code == TooFast; tooFast != (n > c.accepted) || stays != (n <= c.tolerated) {
				t.Fatalf("connection %d, message %d: too fast: %v; stays: %v", c.conn, n, tooFast, stays)
			}
		}
	}
}

func TestHowLongAClassLasts(t *testing.T) {
	l := newLesson(t)
	began, alone := l.now, l.room.Ends()
	l.say(teacherConn, Request{Key: secret})
	got := []time.Duration{alone.Sub(began), l.room.Ends().Sub(began), l.room.Expires().Sub(began)}
	if want := []time.Duration{30 * time.Minute, 8 * time.Hour, 720 * time.Hour}; !slices.Equal(got, want) {
		t.Errorf("without a teacher, with one, and as results, it lasts %v, want %v", got, want)
	}
}
