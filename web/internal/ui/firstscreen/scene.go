// Package firstscreen renders the screen of a first visit: a headline, a picture, a sentence and three buttons.
//
// Unlike a view, it is HTML that static/styles/first-screen lays out. So one saved picture suits every window, and its
// text keeps its size, which matters because most visitors see it before the engine has loaded. The scripts in
// static/first-screen show the scenes, and web/internal/present/experiment makes them.
package firstscreen

import "github.com/etcdscope/etcdscope/web/wire"

// Scene is all that the screen shows at one instant of an experiment.
type Scene struct {
	Deed     string // what the visitor has done; "" before the first experiment
	Heading  string // the experiment's question, or at the end its answer
	Findings []Finding
	Lesson   string // the ID of the lesson that explains the answer; "" until there is one
	Caption  string
	Buttons  []Button

	Step, Steps int // its position among the experiment's scenes, from 1

	Members  []Member
	Clients  []Client
	Messages []Message
	Isolated string // the member that a partition has cut off, if any
	Copies   *Copies
}

// Finding is one statement of a verdict.
type Finding struct {
	Text, Detail string
	Tone         wire.Tone
}

// Button starts an experiment.
type Button struct {
	Press   string // what experiment.Play takes
	Label   string
	Note    string // what it has to repair first, if anything
	Primary bool
	Early   bool // pressing it now would skip what it is about
}

// Member is a member, with the end of its log.
type Member struct {
	Name  string
	Role  Role
	Value string // in its store; "" while it is down
	Stale bool   // it is cut off from members that have a newer value
	Note  string
	Side  string // how many members are on its side of a partition; only one of them says so
	Alone bool   // it can reach no other running member
	Click Button
	Log   []Entry // the same positions in every member
}

// Role is what a member does, in as much detail as a newcomer needs.
type Role string

// The roles.
const (
	Leader    Role = "leader"
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Starting  Role = "starting"
	Down      Role = "down"
)

// Entry is a position in a log that holds a write, or will.
type Entry struct {
	State    State
	Text     string
	Term     uint64
	Elected  bool   // a new leader's empty entry precedes it
	Replaced string // the write that the member has removed from here, if any
}

// State is how far an entry has come at one member.
type State string

// The states.
const (
	Absent    State = "absent"
	OnItsWay  State = "on-its-way"
	Writing   State = "writing"
	OnDisk    State = "on-disk"
	Stranded  State = "stranded" // at a member that can reach no other
	Committed State = "committed"
)

// Client is the visitor or a teammate, with the write that belongs to the experiment.
type Client struct {
	Name, Title string
	Command     string // "" if it has sent nothing
	Outcome     string
	Tone        wire.Tone
	Endpoint    string // the member that it is waiting for, if any
}

// Message is a message that the caption is about.
type Message struct {
	From, To, Label string
	Lost            bool
}

// Copies counts the disks that have a write.
type Copies struct{ Have, Need int }
