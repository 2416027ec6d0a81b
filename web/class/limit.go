package class

import (
	"time"

	"github.com/etcdscope/etcdscope/internal/base/classlimit"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// What a class may be. A room that is saved has less than 2 MB: a Durable Object stores 2 MB in one value.
const (
	PagesMax = 600 // connections; the teacher's are let in always

	// ResultsKept is how long after its start a class keeps the students' runs and answers.
	ResultsKept = 30 * 24 * time.Hour

	lasts      = classlimit.Duration
	lastsAlone = 30 * time.Minute // without a teacher

	teacherBytesMax = 256 << 10 // of a message of the teacher's: a run with all its commands
	studentBytesMax = 16 << 10  // of a student's: a run to be sent
	momentBytesMax  = 240 << 10 // of the teacher's run, so that it has room in a message
	keyBytesMax     = classlimit.KeyBytes
	nameBytesMax    = classlimit.NameBytes
	idBytesMax      = 32

	optionsMax       = 10
	questionBytesMax = classlimit.QuestionBytes
	choicesMax       = 2000
	pollsBytesMax    = 128 << 10 // of all earlier questions together
	askIDsMax        = 100       // of earlier Ask requests, kept to recognize one that is sent again

	assignmentsMax = 64   // the bits of learner.Finished
	learnersMax    = 1500 // students whose lessons are tracked

	runsEach     = 8 // that one student can send
	runsMax      = 1000
	runsBytesMax = 1 << 20 // of all links together
)

// A message costs time: whoever sends more than these can pay for is refused, and in the end disconnected.
const (
	studentCost, studentCredit = 250 * time.Millisecond, 5 * time.Second
	teacherCost, teacherCredit = 20 * time.Millisecond, 4 * time.Second
)

// pay charges a page for one more message.
func (p *page) pay(now time.Time) *refusal {
	cost, credit := studentCost, studentCredit
	if p.teacher {
		cost, credit = teacherCost, teacherCredit
	}
	if p.due.Before(now) {
		p.due = now
	}
	p.due = p.due.Add(cost)
	switch owes := p.due.Sub(now); {
	case owes > 2*credit:
		return errFlood
	case owes > credit:
		return errTooFast
	}
	return nil
}

// Limit is how many bytes the next message of a connection may have.
func (r *Room) Limit(conn int) int {
	if p := r.page(conn); p != nil && p.teacher {
		return teacherBytesMax
	}
	return studentBytesMax
}

// refusal is why a Request was not taken.
type refusal struct {
	code Code
	text string
	last bool // the connection ends
}

var (
	errVersion = &refusal{WrongVersion,
		msg.Mark("This page and the class are on different versions. Reload the page."), true}
	errUnreadable = &refusal{BadMessage, msg.Mark("The class could not read a message from this page. Reload the page."),
		false}
	errNotEntered  = &refusal{Forbidden, msg.Mark("This page has not joined the class."), false}
	errNotTeacher  = &refusal{Forbidden, msg.Mark("Only the teacher can do this."), false}
	errNotStudent  = &refusal{Forbidden, msg.Mark("Only students can do this."), false}
	errNotWhole    = &refusal{NotWhole, msg.Mark("The class needs the whole run to be sent again."), false}
	errNoQuestion  = &refusal{Forbidden, msg.Mark("There is no open question."), false}
	errTooLate     = &refusal{Forbidden, msg.Mark("The question was closed before your answer arrived."), false}
	errNotAskedYet = &refusal{TooFast, msg.Mark("The class is waiting for the teacher to reconnect."), false}
	errOver        = &refusal{NoClass, msg.Mark("The class has ended."), false}
	errFull        = &refusal{Full, msg.Mark("The class is full."), true}
	errTooFast     = &refusal{TooFast, msg.Mark("Too many messages. Wait a moment and try again."), false}
	errFlood       = &refusal{TooFast, msg.Mark("Too many messages, so the connection was closed."), true}
	errTooLarge    = &refusal{TooLarge, msg.Mark("That is too large to send to the class."), false}

	errTooManyLessons = &refusal{TooLarge, msg.Mark("This class has no room for more lessons. Open a new class."), false}
	errSuperseded     = &refusal{Superseded, msg.Mark("The teacher has continued on another device."), false}
)

// Missing is what a host sends to whoever looks for a class that there is not, before it ends the connection.
func Missing() []byte {
	return encode(&Answer{Version: Version, Refused: msg.Mark("There is no class with this code."), Code: NoClass})
}
