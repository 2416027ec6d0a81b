package class

import "github.com/etcdscope/etcdscope/web/wire"

// Version is the version of the protocol. A page and a server of different versions refuse each other.
const Version = 1

// Request is what a page says to its room.
type Request struct {
	Version int
	Kind    RequestKind
	Key     string       // Enter: the teacher's secret, or what a student's page has made up, so that it counts once
	Moment  *wire.Moment // Show
	Ask     *Question    // Ask; nil: no question any more
	Choice  int          // Answer: which option, from 0
	Name    string       // Send, and Choose for an assignment: who it is; may be ""
	Link    string       // Send: a run as a link's fragment
}

// RequestKind says what a Request wants.
type RequestKind uint8

// The kinds. Enter comes first; Choose and Send are a student's, all others the teacher's.
const (
	Enter  RequestKind = iota // Key
	Show                      // Moment; the first after Enter is whole: it has a Run, and keeps nothing
	Ask                       // Ask
	Reveal                    // shows everybody how often each option was chosen, and which is right
	Close                     // ends the class
	Choose                    // Choice; the last one counts, until the teacher reveals
	Send                      // Name, Link
)

// Question is put to the whole class.
type Question struct {
	Text    string
	Options []string
	Right   int // -1: there is none; students get -1 until the teacher reveals
}

// Answer is what a room says to a page. Moment, Question, Chosen, Sent and Runs come when they are new; the rest is
// always what it is now.
type Answer struct {
	Version  int
	Teacher  bool         // the page is the teacher's
	Moment   *wire.Moment // nil: as before
	Asked    uint64       // the number of the question that is put; 0: none
	Question *Question    // that one; nil: the page has it
	Chosen   *int         // what this student has chosen; nil: as before, and nothing for a new question
	Sent     int          // how many runs the teacher has of this student; 0: as before
	Counts   []int        // how often each option was chosen: to the teacher always, to students once it is shown
	Shown    bool         // students see the counts
	Students int          // who is there; to the teacher
	Runs     []SentRun    // that students have sent; to the teacher: all of them after Enter, then new ones
	Closed   bool         // the class is over
	Refused  string       // why the last Request was not taken, for a person
	Code     Code         // the same for a program
}

// SentRun is a run that a student has sent to the teacher.
type SentRun struct{ Name, Link string }

// Code says why a Request was not taken.
type Code string

// The codes.
const (
	WrongVersion Code = "version"     // the page or the server is newer: reload the page
	Forbidden    Code = "forbidden"   // only the teacher may, or only who has entered
	TooLarge     Code = "too-large"   // a message, a question, a run, or all of them together
	TooFast      Code = "too-fast"    // whoever goes on is disconnected
	NoClass      Code = "no-class"    // there is none with this code, or it is over
	BadMessage   Code = "bad-message" // it cannot be read, or makes no sense
	NotWhole     Code = "not-whole"   // the Moment does not follow the one before: send it whole
	Full         Code = "full"        // as many pages are there as may be
	Superseded   Code = "superseded"  // another of the teacher's pages has taken the lead since: follow it
)
