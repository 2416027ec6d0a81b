package client

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// TaskKind says which of etcdctl's commands a task carries out.
type TaskKind uint8

// The kinds.
const (
	Survey       TaskKind = iota // endpoint status, endpoint hashkv, defrag: Call, at one member after another
	Health                       // endpoint health
	Disarm                       // alarm disarm
	Transfer                     // move-leader: Call
	KeepAlive                    // lease keep-alive: Keep
	Lock                         // lock: Name, TTL
	Campaign                     // elect NAME PROPOSAL
	Observe                      // elect NAME --listen
	Perf                         // check perf: Name, Compact, Defrag
	EnableAuth                   // auth enable: Call
	DescribeUser                 // user get --detail: Call
	Register                     // a service, which etcdctl has no command for: Name, Proposal, TTL, Again
	Gateway                      // curl's request to the Lock or Election service: Service, Token
)

// Command is one of etcdctl's commands of several calls, as it was given.
type Command struct {
	Kind      TaskKind
	Call      api.Call
	Endpoints []Endpoint // that it was given; nil: the client's
	Cluster   bool       // ask all members
	Timeout   sim.Time   // --command-timeout; 0: etcdctl's own, less: there is no time at all
	Name      string     // of the lock or the election; Perf: the prefix of the keys; Register: the key
	Proposal  string     // Register: the value
	TTL       int64
	Keep      int64 // KeepAlive: the lease
	Exec      bool  // Lock: a command is carried out while it has the lock
	Compact   bool  // Perf: drop the history behind the load
	Defrag    bool  // Perf: defragment the endpoints behind it
	Options   Options

	Again         bool // Register: it starts over when it has lost its lease
	FirstRoleOnly bool // DescribeUser: etcdctl exits at the first role, because it cannot print one in this format

	Service lockservice.Request
	Token   string
}

// Task is such a command with how far it is.
type Task struct {
	ID uint64
	Command
	session
	survey      survey
	perf        perf
	service     lockservice.Call
	roles       []string // DescribeUser: those that it has yet to ask for
	deadline    sim.Time // of all its calls together; 0: each has Timeout for itself
	registered  int      // Register: how often it has written its key
	retryAt     sim.Time // Register: when it starts over; 0: it is not waiting for that
	exit        int      // with what code it ends; 0: the usual
	interrupted bool
	done        bool
}

// Part says what a call or a watch of a task is for. The zero Part is no task's: such a call is a whole command.
type Part uint8

// The parts.
const (
	whole      Part = iota
	getMembers      // who are the endpoints?
	askOne          // Survey, Health: the question itself
	getAlarms
	clearAlarm
	findLeader
	move
	grant
	keep   // a keep-alive
	enter  // the key is put, as the last in line
	before // who is just before it in line?
	gone   // a watch until that key is deleted
	mine   // is its own key still there?
	show   // the key, to be printed
	release
	look   // Observe: who leads?
	first  // a watch until somebody does
	follow // a watch of the leader's key
	learn  // a program asks for the members, of no task
	free   // Perf: has the prefix keys?
	clean  // Perf: the keys are deleted
	hurry  // likewise, because of Ctrl-C
	drop   // Perf: the history is dropped
	shrink // Perf: an endpoint is defragmented

	Served // of an API server, which knows it by its Ref

	login   // an Authenticate, which belongs to a channel
	account // a call of EnableAuth or DescribeUser

	forGateway // a call or a watch of Gateway
)

// Purpose ties a call or a watch to the command that it belongs to.
type Purpose struct {
	Task uint64 // the number of the command; 0: of none, as a steady load's
	Part Part
	At   uint8 // Health: where the endpoint stands among those that it asks
	Ref  uint64

	External bool // a real program has made it, and knows it by its Ref
	Local    bool // the Lock or Election service has made it for that program
	Kubectl  bool // an API server has made it for kubectl, and so for the user
}

// Ask is a call or a watch that a client wants to make.
type Ask struct {
	Purpose
	Program    Program
	Options    Options
	Call       api.Call
	Watch      *watch.Request // instead of Call
	Watchers   int            // how many watchers it makes on one stream; 0: one
	Endpoints  []Endpoint     // that its process was given; nil: the client's
	Deadline   sim.Time       // 0: etcdctl's --command-timeout from now on; in the past: it is over before it is sent
	NoDeadline bool           // no deadline: the Go client waits for as long as the connection holds
	Once       bool           // it is not repeated; a watch is not resumed, and needs a leader only by Options
	Load       uint32         // the load that it belongs to; 0: none
	AutoSync   sim.Time       // how often its program asks for the list of members; 0: never
	Group      uint8          // which of its program's channels it goes over: an API server has one for each resource
	After      int            // how many operations of all clients have an outcome
	stream     uint64         // the connection that it is to go over; 0: any
	channel    uint64         // that a login is for
	Token      string         // of a process that does not log in by itself, such as curl

	secondClient bool // its process has created another client before, which has logged in too
}

func (a *Ask) deadline(now sim.Time) sim.Time {
	switch {
	case a.Deadline != 0:
		return a.Deadline
	case a.NoDeadline:
		return never
	}
	return now + Timeout
}

// Answer is what came from one member.
type Answer struct {
	Endpoint string
	Reply    api.Reply
	Err      string
	Silent   bool     // Health: it did not answer for its alarms; if it did, they are in Reply
	Took     sim.Time // negative if it was not asked, because the login failed
}

// Report is what a task reports: something to print, or to do.
type Report struct {
	Task    uint64
	Call    api.Call // that Reply answers; nil: nothing is answered
	Reply   api.Reply
	Answers []Answer // of Survey and Health, in the order in which they came
	Leader  uint64   // Transfer: who led before
	Lease   int64    // KeepAlive
	Environ []string // Lock: it has the lock, and what its command sees of that, NAME=VALUE
	Load    LoadNews // Perf
	Text    string   // Perf: what it prints
	Why     string   // etcdctl's words for what went wrong
	Err     string   // the error behind them
	Exit    int      // its exit code, if that is an unusual one
	Killed  bool     // Ctrl-C ended it
	Done    bool

	Service *lockservice.Response // Gateway
}

// step is one input to a task: the task, the instant, and what comes of it.
type step struct {
	*Task
	c   *Client
	now sim.Time
	out *Output
}

// ask makes a call, or a watch. A task's own deadline goes with all its calls.
func (d *step) ask(a Ask) {
	a.Task, a.Options = d.ID, d.Options
	if a.Endpoints == nil {
		a.Endpoints = d.Endpoints
	}
	if !a.NoDeadline {
		a.Deadline = cmp.Or(d.deadline, d.limit())
	}
	d.out.Asks = append(d.out.Asks, a)
}

// noTime is a deadline that is over whatever the time is.
const noTime = sim.Time(-1)

// limit returns until when what begins now may take.
func (d *step) limit() sim.Time {
	if d.Timeout < 0 {
		return noTime
	}
	return d.now + cmp.Or(d.Timeout, Timeout)
}

func (d *step) report(r Report) {
	r.Task, r.Lease = d.ID, d.Lease
	d.out.Reports = append(d.out.Reports, r)
	d.done = d.done || r.Done
}

// fail ends the task with an error.
func (d *step) fail(why, err string) {
	d.report(Report{Why: why, Err: err, Exit: d.exit, Done: true})
}

func (d *step) emit(k EventKind, why rule.ID, text string) {
	d.out.Events = append(d.out.Events, Event{Kind: k, Rule: why, Task: d.ID, TaskKind: d.Kind, Text: text})
}

// Routine reports whether a call only logs in or keeps a lease alive, or is an API server's: nobody has typed it.
func (p Purpose) Routine() bool { return p.Part == keep || p.Part == Served || p.Part == login }
