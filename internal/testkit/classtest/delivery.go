package classtest

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/site"
)

// deliver sends a request and waits for its receipt.
func (p *page) deliver(q class.Request, d class.Delivery) {
	p.Helper()
	p.write(class.EncodeRequest(q, d))
	p.await("the receipt for "+d.ID, func(a class.Answer) bool {
		if a.Refused != "" {
			p.Fatalf("%s was refused: %s", d.ID, a.Refused)
		}
		return p.report.Stored == d.ID
	})
}

// enterForResults enters a class that may have ended.
func enterForResults(t testing.TB, home, code, key string) *page {
	t.Helper()
	p := dial(t, live(home, code)+"?results")
	p.say(class.Request{Kind: class.Enter, Key: key})
	p.next()
	return p
}

// Finish holds a short class in which a student answers and sends a run, and ends it.
func Finish(t *testing.T, home string) site.Class {
	c := open(t, home)
	teacher, student := enter(t, home, c.Code, c.Key), enter(t, home, c.Code, "student")
	teacher.deliver(class.Request{Kind: class.Ask, Ask: question()}, class.Delivery{ID: "ask"})
	student.deliver(class.Request{Kind: class.Choose, Choice: 1}, class.Delivery{ID: "choose", Asked: 1})
	for range 2 { // The second time stands for a page that lost the receipt.
		student.deliver(class.Request{Kind: class.Send, Name: "Ann", Link: "#v=1"}, class.Delivery{ID: "send"})
	}
	teacher.deliver(class.Request{Kind: class.Close}, class.Delivery{ID: "close"})
	student.ends()
	return c
}

// Results checks that the teacher, and only the teacher, can still get the results of the class that Finish held.
func Results(t *testing.T, home string, c site.Class) {
	teacher := enterForResults(t, home, c.Code, c.Key)
	if a := teacher.last; !a.Closed || !slices.Equal(a.Runs, []class.SentRun{{Name: "Ann", Link: "#v=1"}}) {
		t.Errorf("the teacher got %+v, want a closed class with one run", a)
	}
	if polls := teacher.report.Polls; len(polls) != 1 || !slices.Equal(polls[0].Counts, []int{0, 1}) {
		t.Errorf("the teacher got the polls %+v", polls)
	}
	student := enterForResults(t, home, c.Code, "student")
	if !student.last.Closed || student.last.Runs != nil || student.report.Polls != nil {
		t.Errorf("a student got %+v and %+v", student.last, student.report)
	}
}

// Unstored sends a run while the host cannot store anything: it must not be confirmed until the host can again.
func Unstored(t *testing.T, home string, breakStorage func(), awaitFailure func(), repairStorage func()) {
	c := open(t, home)
	teacher, student := enter(t, home, c.Code, c.Key), enter(t, home, c.Code, "student")
	breakStorage()
	run, delivery := class.Request{Kind: class.Send, Link: "#v=1"}, class.Delivery{ID: "send"}
	student.write(class.EncodeRequest(run, delivery))
	teacher.await("the run", func(a class.Answer) bool { return len(a.Runs) == 1 })
	awaitFailure()
	teacher.say(class.Request{Kind: class.Show, Moment: first()})
	student.await("the teacher's run", func(a class.Answer) bool {
		if student.report.Stored != "" {
			t.Fatal("a run was confirmed although it could not be stored")
		}
		return a.Moment != nil
	})
	repairStorage()
	student.deliver(run, delivery)
	if runs := enter(t, home, c.Code, c.Key).last.Runs; len(runs) != 1 {
		t.Errorf("the teacher has %d runs, want 1", len(runs))
	}
}

// ClosingSocket has a student thrown out who never completes the closing handshake, then waits for the host to put the
// class to sleep. When it wakes, that student must not be counted.
func ClosingSocket(t *testing.T, home string, sleep func()) {
	c := open(t, home)
	teacher, student := enter(t, home, c.Code, c.Key), enter(t, home, c.Code, "student")
	teacher.await("one student", func(a class.Answer) bool { return a.Students == 1 })
	student.write([]byte("\x98\x63\x00\xa0\xc0\xc0\x00\xa0\xa0")) // A Request of version 99. The student reads no more.
	teacher.await("no student", func(a class.Answer) bool { return a.Students == 0 })
	sleep()
	teacher.say(class.Request{Kind: class.Ask, Ask: question()})
	if a := teacher.await("the question", isAsked); a.Students != 0 {
		t.Errorf("the class counts %d students after waking, want 0", a.Students)
	}
}

// Crowd has many students with one address follow the class's link, enter, and share a run each.
func Crowd(t *testing.T, home string, students int) {
	c := open(t, home)
	for i := range students {
		if status := ask(t, "GET", c.URL, "").StatusCode; status != http.StatusFound {
			t.Fatalf("student %d followed the link: status %d", i, status)
		}
		enter(t, home, c.Code, strconv.Itoa(i))
		res, err := http.Post(home+"api/runs", "text/plain", strings.NewReader("#v=1"))
		if err != nil || res.Body.Close() != nil || res.StatusCode >= 300 {
			t.Fatalf("student %d shared a run: %v, %v", i, res, err)
		}
	}
	if n := enter(t, home, c.Code, c.Key).last.Students; n != students {
		t.Errorf("%d of %d students are in the class", n, students)
	}
}
