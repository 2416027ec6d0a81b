// Package faults compares what clients experience during a failure on the simulator and on real etcd.
//
// A run injects one fault into three members, sends every kind of request in two waves, repairs the fault, and then
// looks for each request's effect:
//
//	-1 s     long-lived watches and keep-alives start
//	 0 s     the fault, and the first wave: the members still trust their old leader
//	 2.3 s   the first wave's impatient clients give up
//	 5.7 s   the second wave: any election is over
//	 7 s     the members' own timeout ends for the first wave
//	 8 s     the second wave's impatient clients give up
//	10.5 s   the repair
//	24 s     all other clients give up
//
// test/oracle/runbook follows this schedule on real members, and records the results in testdata (`make faults`). It
// does the same on `etcdscope cluster`, with the same real client. This package's test follows it on the simulator.
package faults

import (
	"fmt"
	"slices"
	"time"
)

// The schedule, counted from the fault. Its times avoid those at which a timer of etcd or TCP ends.
const (
	WarmUp = 6 * time.Second // etcd refuses a new member until its peers have been connected for five seconds
	Repair = 10500 * time.Millisecond
	End    = 24 * time.Second

	before        = -time.Second
	justAfter     = 50 * time.Millisecond
	settled       = 5700 * time.Millisecond
	shortPatience = 2300 * time.Millisecond
	changeGap     = 150 * time.Millisecond // Raft drops a member change while another is in progress
)

// Role is what a member was before the fault.
type Role int

// The roles. No requests are sent to Third, the second follower.
const (
	Leader Role = iota
	Follower
	Third
)

func (r Role) String() string { return [...]string{"leader", "follower", "third"}[r] }

// Action is what a fault does to a member.
type Action int

// The actions. Those on the network affect only traffic between members.
const (
	Kill        Action = iota // SIGKILL
	Stop                      // SIGTERM; the schedule starts when the process has exited
	Pause                     // SIGSTOP
	Isolate                   // all packets from and to it are lost
	Mute                      // its messages are lost, but its TCP acknowledgments pass
	Deafen                    // likewise for messages to it
	DropPackets               // all packets from it are lost, which stalls TCP in both directions
)

// Fault is an action on some members.
type Fault struct {
	Name    string
	Action  Action
	Victims []Role
}

// All is every fault.
var All = []Fault{
	{"leader-killed", Kill, []Role{Leader}},
	{"leader-stopped", Stop, []Role{Leader}},
	{"leader-paused", Pause, []Role{Leader}},
	{"leader-isolated", Isolate, []Role{Leader}},
	{"follower-killed", Kill, []Role{Follower}},
	{"follower-stopped", Stop, []Role{Follower}},
	{"follower-paused", Pause, []Role{Follower}},
	{"follower-isolated", Isolate, []Role{Follower}},
	{"only-leader-left", Kill, []Role{Follower, Third}},
	{"only-follower-left", Kill, []Role{Leader, Third}},
	{"leader-cannot-send", Mute, []Role{Leader}},
	{"leader-cannot-receive", Deafen, []Role{Leader}},
	{"follower-cannot-send", Mute, []Role{Follower}},
	{"follower-cannot-receive", Deafen, []Role{Follower}},
	{"follower-packets-dropped", DropPackets, []Role{Follower}},
}

// Kind is what a client asks for.
type Kind string

// The kinds. Each behaves like the etcdctl command for it.
const (
	Put           Kind = "put"
	PutWithLeader Kind = "put-require-leader"
	Delete        Kind = "delete"
	Txn           Kind = "txn"
	Get           Kind = "get"
	GetWithLeader Kind = "get-require-leader"
	Serializable  Kind = "get-serializable"
	Watch         Kind = "watch" // succeeds with its first event
	Grant         Kind = "lease-grant"
	RenewOnce     Kind = "keep-alive-once"
	KeepAlive     Kind = "keep-alive" // succeeds with its first response
	Session       Kind = "session"    // keeps a lease of SessionTTL alive for as long as it can
	Lock          Kind = "lock"
	AddMember     Kind = "member-add"
	AddUnchecked  Kind = "member-add-unchecked" // with --strict-reconfig-check=false
)

// The TTLs of leases, in seconds. A session's outlasts an election, but not the fault.
const SessionTTL, LongTTL = 5, 600

// Request is one client's request in a run.
type Request struct {
	Name     string // unique in the run, and the key that it works on
	Number   int    // likewise unique
	Kind     Kind
	To       Role
	At       time.Duration
	Patience time.Duration
}

// HasDeadline reports whether etcdctl applies --command-timeout to the request. Otherwise, giving up means killing it.
func (r Request) HasDeadline() bool {
	return !slices.Contains([]Kind{Txn, Watch, RenewOnce, KeepAlive, Session, Lock}, r.Kind)
}

// PreparedTTL returns the TTL of the lease that must exist before the request, or 0.
func (r Request) PreparedTTL() int64 {
	return map[Kind]int64{Session: SessionTTL, RenewOnce: LongTTL, KeepAlive: LongTTL}[r.Kind]
}

// PreparedKey reports whether the request's key must exist before it, attached to that lease if there is one.
func (r Request) PreparedKey() bool { return r.Kind == Delete || r.Kind == Session }

// TTL identifies the lease that a Grant creates, even if its client never learns the ID.
func (r Request) TTL() int64 { return int64(LongTTL + 1 + r.Number) }

// PeerURL identifies the learner that a member change adds. Nothing listens there.
func (r Request) PeerURL() string { return fmt.Sprint("https://127.0.0.1:", 3000+r.Number) }

// WatchedKey returns the key that all watches wait for. The second wave writes it, through a healthy member.
func (f Fault) WatchedKey() string {
	through := Leader
	if f.Victims[0] == Leader {
		through = Follower
	}
	return fmt.Sprintf("%s/%s/settled/patient", Put, through)
}

// Round numbers the runs of a fault. Member changes get in each other's way, so a round has only one of their variants.
type Round int

// Variants is how many rounds it takes to send every request.
const Variants = 4

// Strict returns the members' --strict-reconfig-check.
func (r Round) Strict() bool { return r%Variants < Variants/2 }

// Requests returns the round's requests, in the order in which they are sent.
func (r Round) Requests() []Request {
	var list []Request
	add := func(kind Kind, to Role, wave string, at time.Duration, patient bool) {
		patience, label := shortPatience, "impatient"
		if patient {
			patience, label = End-at, "patient"
		}
		name := fmt.Sprintf("%s/%s/%s/%s", kind, to, wave, label)
		list = append(list, Request{Name: name, Number: len(list), Kind: kind, To: to, At: at, Patience: patience})
	}

	targets := []Role{Leader, Follower}
	for _, to := range targets {
		add(Watch, to, "before", before, true)
		add(Session, to, "before", before, true)
	}

	change := AddUnchecked
	if r.Strict() {
		change = AddMember
	}
	addWave := func(wave string, at time.Duration, changeAt Role) {
		for _, to := range targets {
			for _, kind := range []Kind{Put, PutWithLeader, Delete, Txn, Get, GetWithLeader, Serializable, Watch, Grant,
				RenewOnce, KeepAlive, Lock} {
				add(kind, to, wave, at, false)
				add(kind, to, wave, at, true)
			}
		}
		add(change, changeAt, wave, at+changeGap, false)
		add(change, changeAt, wave, at+2*changeGap, true)
	}
	addWave("early", justAfter, targets[r%2])
	addWave("settled", settled, targets[1-r%2])
	return list
}
