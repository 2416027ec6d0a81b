package class

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	_ "github.com/etcdscope/etcdscope/internal/testkit/fixedseed"
	"github.com/etcdscope/etcdscope/web/wire"
)

const secret = "the teacher's"

func isTeacher(key string) bool { return key == secret }

// lesson is a room with its clock and what each connection was told.
type lesson struct {
	rapid.TB
	room *Room
	now  time.Time
	told map[int][]Answer
}

func newLesson(t rapid.TB) *lesson {
	now := time.Unix(1_800_000_000, 0)
	return &lesson{t, New(now, isTeacher), now, map[int][]Answer{}}
}

func (l *lesson) send(conn int, message []byte) {
	var a Answer
	if err := wire.Decode(message, &a); err != nil {
		l.Fatal(err)
	}
	l.told[conn] = append(l.told[conn], a)
}

// say sends a request a second after the one before, and returns what its connection was told last.
func (l *lesson) say(conn int, q Request) Answer {
	l.Helper()
	q.Version = Version
	l.now = l.now.Add(time.Second)
	l.room.Receive(l.now, conn, encode(&q), l.send)
	return l.last(conn)
}

func (l *lesson) last(conn int) Answer {
	if told := l.told[conn]; len(told) > 0 {
		return told[len(told)-1]
	}
	return Answer{}
}

func (l *lesson) wants(a Answer, code Code) {
	l.Helper()
	if a.Code != code || (a.Refused == "") != (code == "") {
		l.Errorf("refused with %q, %q, want %q", a.Code, a.Refused, code)
	}
}

// follower is what a page makes of the Moments that it is sent.
type follower struct{ moment wire.Moment }

func (f *follower) take(t rapid.TB, a Answer) {
	m := a.Moment
	if m == nil {
		return
	}
	if m.Run == "" {
		if m.N != f.moment.N+1 {
			t.Fatalf("moment %d comes after %d", m.N, f.moment.N)
		}
		m.Run = f.moment.Run
	}
	m.New = slices.Concat(f.moment.New[:m.Keep], m.New)
	m.Keep = 0
	f.moment = *m
}

// TestFollow lets a teacher act at random, reload and lose the server, while students come and go: whoever is there has
// the teacher's run, and misses no moment.
func TestFollow(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		l := newLesson(r)
		l.say(0, Request{Kind: Enter, Key: secret})
		teacher, whole, students, next := wire.Moment{}, true, map[int]*follower{}, 1
		act := func(keep int, commands []wire.Command) {
			m := wire.Moment{Keep: keep, New: commands, Now: int64(next), Panel: "log"}
			teacher.New = slices.Concat(teacher.New[:keep], commands)
			if whole {
				m.Keep, m.New, m.Run = 0, teacher.New, teacher.Run
			}
			whole = false
			l.wants(l.say(0, Request{Kind: Show, Moment: &m}), "")
		}
		teacher.Run = "#v=1"
		for range rapid.IntRange(1, 30).Draw(r, "steps") {
			next++
			switch rapid.SampledFrom([]string{"do", "undo", "fresh", "enter", "leave", "reload", "restart"}).Draw(r, "step") {
			case "do":
				act(len(teacher.New), []wire.Command{{At: int64(next), Text: fmt.Sprint("put a ", next)}})
			case "undo":
				act(rapid.IntRange(0, len(teacher.New)).Draw(r, "keep"), nil)
			case "fresh":
				teacher = wire.Moment{Run: fmt.Sprint("#v=1&seed=", next)}
				whole = true
				act(0, nil)
			case "enter":
				students[next] = &follower{}
				l.say(next, Request{Kind: Enter, Key: fmt.Sprint("student ", next)})
			case "leave":
				for conn := range students {
					l.room.Leave(l.now, conn, l.send)
					delete(students, conn)
					break
				}
			case "restart":
				restored, err := Restore(l.now, l.room.Save(), isTeacher)
				if err != nil {
					r.Fatal(err)
				}
				l.room, students = restored, map[int]*follower{}
				l.say(0, Request{Kind: Enter, Key: secret})
				whole = true
			case "reload":
				l.room.Leave(l.now, 0, l.send)
				l.say(0, Request{Kind: Enter, Key: secret})
				whole = true
			}
			for conn, f := range students {
				for _, a := range l.told[conn] {
					f.take(r, a)
				}
				delete(l.told, conn)
				if l.room.Moment.N > 0 && (!slices.Equal(f.moment.New, teacher.New) || f.moment.Run != teacher.Run ||
					f.moment.N != l.room.Moment.N) {
					r.Fatalf("a student has\n%+v, the teacher\n%+v", f.moment, teacher)
				}
			}
		}
	})
}

// TestDifferences holds that a command costs what it is, also after the teacher's page was reloaded.
func TestDifferences(t *testing.T) {
	l := newLesson(t)
	l.say(0, Request{Kind: Enter, Key: secret})
	l.say(1, Request{Kind: Enter, Key: "student"})
	tape := []wire.Command{{At: 1, Text: "put a 1"}, {At: 2, Text: "put a 2"}}
	l.wants(l.say(0, Request{Kind: Show, Moment: &wire.Moment{New: tape}}), NotWhole)
	l.say(0, Request{Kind: Show, Moment: &wire.Moment{Run: "#v=1", New: tape}})
	l.say(2, Request{Kind: Enter, Key: secret})
	l.wants(l.say(2, Request{Kind: Show, Moment: &wire.Moment{Keep: 2}}), NotWhole)
	tape = append(tape, wire.Command{At: 3, Text: "put a 3"})
	l.say(2, Request{Kind: Show, Moment: &wire.Moment{Run: "#v=1", New: tape}})
	m := l.last(1).Moment
	if m == nil || m.Run != "" || m.Keep != 2 || len(m.New) != 1 || m.N != 2 {
		t.Errorf("a student is sent %+v", m)
	}
	l.wants(l.say(0, Request{Kind: Show, Moment: &wire.Moment{Keep: 3}}), NotWhole) // the other window leads now
}

// TestQuestion puts a question to two students, one with two windows.
func TestQuestion(t *testing.T) {
	l := newLesson(t)
	l.say(0, Request{Kind: Enter, Key: secret})
	for conn, key := range []string{1: "ann", 2: "bob", 3: "ann"} {
		if conn > 0 {
			l.say(conn, Request{Kind: Enter, Key: key})
		}
	}
	l.wants(l.say(1, Request{Kind: Choose}), Forbidden)
	l.say(0, Request{Kind: Ask, Ask: &Question{"Which side can write?", []string{"left", "right", "both"}, 1}})
	if a := l.last(1); a.Asked != 1 || a.Question == nil || a.Question.Right != -1 || a.Counts != nil {
		t.Errorf("students are asked %+v", a)
	}
	l.say(1, Request{Kind: Choose, Choice: 0})
	l.say(2, Request{Kind: Choose, Choice: 0})
	if a := l.say(3, Request{Kind: Choose, Choice: 1}); a.Chosen == nil || *a.Chosen != 1 || a.Counts != nil {
		t.Errorf("a student who has chosen is told %+v", a)
	}
	l.wants(l.say(2, Request{Kind: Choose, Choice: 3}), BadMessage)
	if a := l.last(0); !slices.Equal(a.Counts, []int{1, 1, 0}) || a.Students != 2 {
		t.Errorf("the teacher is told %+v", a)
	}
	l.room.Leave(l.now, 1, l.send)
	if a := l.say(1, Request{Kind: Enter, Key: "ann"}); a.Chosen == nil || *a.Chosen != 1 || a.Question == nil {
		t.Errorf("who reloads is told %+v", a)
	}
	l.say(0, Request{Kind: Reveal})
	if a := l.last(2); !a.Shown || !slices.Equal(a.Counts, []int{1, 1, 0}) || a.Question.Right != 1 {
		t.Errorf("students are shown %+v", a)
	}
	l.wants(l.say(2, Request{Kind: Choose, Choice: 1}), Forbidden)
	l.say(0, Request{Kind: Ask})
	if a := l.last(2); a.Asked != 0 || a.Counts != nil || a.Shown {
		t.Errorf("a question that was taken away leaves %+v", a)
	}
}

// TestRefusals holds that a student can do nothing that is the teacher's, and that nothing is larger than it may be.
func TestRefusals(t *testing.T) {
	l := newLesson(t)
	l.wants(l.say(1, Request{Kind: Show, Moment: &wire.Moment{Run: "#v=1"}}), Forbidden)
	l.say(0, Request{Kind: Enter, Key: secret})
	l.wants(l.say(1, Request{Kind: Enter}), BadMessage)
	l.wants(l.say(1, Request{Kind: Enter, Key: strings.Repeat("k", 65)}), BadMessage)
	if a := l.say(1, Request{Kind: Enter, Key: "the teacher"}); a.Teacher {
		t.Error("a guessed key makes a teacher")
	}
	for _, kind := range []RequestKind{Show, Ask, Reveal, Close} {
		l.wants(l.say(1, Request{Kind: kind, Moment: &wire.Moment{Run: "#v=1"}}), Forbidden)
	}
	l.wants(l.say(1, Request{Kind: Enter, Key: secret}), BadMessage)
	l.wants(l.say(1, Request{Kind: 99}), BadMessage)
	l.wants(l.say(1, Request{Kind: Send, Link: strings.Repeat("x", studentBytesMax)}), TooLarge)
	l.wants(l.say(0, Request{Kind: Choose}), Forbidden)
	l.wants(l.say(0, Request{Kind: 99}), Forbidden)
	l.wants(l.say(0, Request{Kind: Show}), BadMessage)
	l.wants(l.say(0, Request{Kind: Reveal}), Forbidden)
	l.wants(l.say(0, Request{Kind: Show, Moment: &wire.Moment{Run: strings.Repeat("x", momentBytesMax)}}), TooLarge)
	two := []string{"yes", "no"}
	l.wants(l.say(0, Request{Kind: Ask, Ask: &Question{strings.Repeat("x", 501), two, 0}}), TooLarge)
	l.wants(l.say(0, Request{Kind: Ask, Ask: &Question{"?", make([]string, 11), 0}}), TooLarge)
	l.wants(l.say(0, Request{Kind: Ask, Ask: &Question{"?", two, 2}}), BadMessage)
	l.room.Receive(l.now, 1, []byte("hello"), l.send)
	l.wants(l.last(1), BadMessage)
	old := encode(&Request{Version: Version + 1, Kind: Enter, Key: "k"})
	if l.room.Receive(l.now, 2, old, l.send) {
		t.Error("a page of another version stays")
	}
	l.wants(l.last(2), WrongVersion)
	if l.room.Moment.N != 0 || l.room.Question != nil || len(l.room.Runs) != 0 {
		t.Errorf("what was refused has changed the room: %+v", l.room.state)
	}
}

// TestFlood sends messages without a pause: first they are refused, then the connection ends. Others notice nothing.
func TestFlood(t *testing.T) {
	l := newLesson(t)
	l.say(0, Request{Kind: Enter, Key: secret})
	l.say(1, Request{Kind: Enter, Key: "flood"})
	stays, n := true, 0
	for ; stays && n < 1000; n++ {
		stays = l.room.Receive(l.now, 1, []byte("x"), l.send)
	}
	l.wants(l.last(1), TooFast)
	if n > 50 || len(l.told[0]) != 2 {
		t.Errorf("%d messages were taken, the teacher got %d", n, len(l.told[0]))
	}
	for range 60 { // the teacher may act several times a second
		l.now = l.now.Add(20 * time.Millisecond)
		if l.room.Receive(l.now, 0, encode(&Request{Version: Version, Kind: Reveal}), l.send); l.last(0).Code == TooFast {
			t.Fatal("a teacher is too fast")
		}
	}
}

// TestFull fills a room: the teacher can still enter.
func TestFull(t *testing.T) {
	l := newLesson(t)
	for conn := 1; conn <= PagesMax; conn++ {
		l.wants(l.say(conn, Request{Kind: Enter, Key: fmt.Sprint(conn)}), "")
	}
	l.wants(l.say(PagesMax+1, Request{Kind: Enter, Key: "one more"}), Full)
	if a := l.say(0, Request{Kind: Enter, Key: secret}); !a.Teacher || a.Students != PagesMax {
		t.Errorf("the teacher is told %+v", a)
	}
}

// TestRuns sends runs to the teacher until there is no room for more, and restores the room.
func TestRuns(t *testing.T) {
	l := newLesson(t)
	l.say(0, Request{Kind: Enter, Key: secret})
	l.say(0, Request{Kind: Show, Moment: &wire.Moment{Run: "#v=1", New: []wire.Command{{At: 7, Text: "put a b"}}}})
	l.say(0, Request{Kind: Ask, Ask: &Question{"?", []string{"yes", "no"}, -1}})
	link := strings.Repeat("x", studentBytesMax-200)
	for conn := 1; conn < 20; conn++ {
		l.say(conn, Request{Kind: Enter, Key: fmt.Sprint(conn)})
		l.say(conn, Request{Kind: Choose, Choice: 1})
		for n := range runsEach {
			if a := l.say(conn, Request{Kind: Send, Name: "Ann", Link: link}); a.Code == "" && a.Sent != n+1 {
				t.Errorf("after run %d a student is told %+v", n+1, a)
			}
		}
		l.wants(l.say(conn, Request{Kind: Send, Link: link}), TooLarge)
	}
	var sent []SentRun
	for _, a := range l.told[0] {
		sent = append(sent, a.Runs...)
	}
	if len(sent) != len(l.room.Runs) || sent[0] != (SentRun{"Ann", link}) {
		t.Errorf("the teacher was sent %d runs of %d", len(sent), len(l.room.Runs))
	}
	saved := l.room.Save()
	if len(saved) > 2_000_000 || len(l.room.Runs)*len(link) < runsBytesMax-len(link) {
		t.Errorf("%d bytes are saved, with %d runs", len(saved), len(l.room.Runs))
	}
	restored, err := Restore(l.now, saved, isTeacher)
	if err != nil {
		t.Fatal(err)
	}
	if want := l.room.state; !restored.Began.Equal(want.Began) || !reflect.DeepEqual(restored.Runs, want.Runs) ||
		!reflect.DeepEqual(restored.Moment, want.Moment) || !reflect.DeepEqual(restored.Choices, want.Choices) {
		t.Errorf("restored: %+v", restored.state)
	}
	l.room = restored
	if a := l.say(0, Request{Kind: Enter, Key: secret}); len(a.Runs) != len(restored.Runs) {
		t.Errorf("a teacher who reloads gets %d runs", len(a.Runs))
	}
	if _, err := Restore(l.now, []byte("x"), isTeacher); err == nil {
		t.Error("anything can be restored")
	}
}

// TestEnds holds that a room ends some hours after it began, or soon after its teacher left.
func TestEnds(t *testing.T) {
	l := newLesson(t)
	began := l.now
	l.say(0, Request{Kind: Enter, Key: secret})
	l.say(1, Request{Kind: Enter, Key: "student"})
	if got := l.room.Ends().Sub(began); got != lasts {
		t.Errorf("with a teacher a class lasts %v", got)
	}
	l.now = l.now.Add(time.Hour)
	restored, err := Restore(l.now, l.room.Save(), isTeacher)
	if err != nil || !restored.Ends().Equal(l.now.Add(lastsAlone)) {
		t.Errorf("a room that was led when the server stopped ends at %v, %v", restored.Ends(), err)
	}
	l.room.Leave(l.now, 0, l.send)
	left := l.now
	restored, err = Restore(l.now.Add(time.Minute), l.room.Save(), isTeacher)
	if err != nil || !l.room.Ends().Equal(left.Add(lastsAlone)) || !restored.Ends().Equal(left.Add(lastsAlone)) {
		t.Errorf("without a teacher it ends at %v, restored at %v, %v", l.room.Ends(), restored.Ends(), err)
	}
	l.room.End(l.send)
	if !l.last(1).Closed || !l.room.Over() {
		t.Errorf("students are told %+v", l.last(1))
	}
	l.wants(l.say(1, Request{Kind: Choose}), NoClass)
	if a := l.say(2, Request{Kind: Enter, Key: "late"}); !a.Closed {
		t.Errorf("who comes afterwards is told %+v", a)
	}
}
