package script

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// FactKind says of what kind the values of a fact are.
type FactKind uint8

// The kinds of facts.
const (
	NumberFact FactKind = iota
	FlagFact            // true or false
	ChoiceFact          // one of FactDoc.Values
	MemberFact          // the name of a member
	TextFact
)

// FactDoc describes a fact.
type FactDoc struct {
	Of     string // "" of the whole, "n" of each member, "c" of each client, "a" of each API server
	Name   string
	Kind   FactKind
	Keyed  bool     // a key follows, or a resource: value /pods/pod1, rv pods
	Values []string // what a ChoiceFact can be
	Help   string   // one sentence
}

var facts = [...]FactDoc{
	{Name: "leader", Kind: MemberFact, Help: msg.Mark("The leader with the highest term, or none if there is no leader.")},
	{Name: "leader-site", Kind: TextFact, Help: msg.Mark("The site that the leader is in, or none.")},
	{Name: "leaders", Kind: NumberFact,
		Help: msg.Mark("The number of running members that consider themselves the leader.")},
	{Name: "term", Kind: NumberFact, Help: msg.Mark("The highest term of any running member.")},
	{Name: "leaderless", Kind: NumberFact,
		Help: msg.Mark("How long the cluster has had no leader, in milliseconds. If it has a leader, this is the length of " +
			"the " +
			"last leaderless period.")},
	{Name: "revision", Kind: NumberFact, Help: msg.Mark("The latest revision that any member has applied.")},
	{Name: "value", Kind: TextFact, Keyed: true,
		Help: msg.Mark("A key's value at the latest revision that any member has applied.")},
	{Name: "written", Kind: NumberFact,
		Help: msg.Mark("The revision of the last etcdctl write, or 0 if there has been none.")},
	{Name: "branches", Kind: NumberFact,
		Help: msg.Mark("The number of branches in the run. Running a command in the past creates a branch.")},
	{Name: "newest", Kind: FlagFact,
		Help: msg.Mark("Whether the run is at the latest point of its branch, rather than rewound.")},
	{Name: "violation", Kind: TextFact,
		Help: msg.Mark("The rule whose violation ended the run, or none. A script that expects the violation passes.")},
	{Name: "violations", Kind: NumberFact, Help: msg.Mark("The number of rule violations that the checkers found.")},
	{Name: "alert", Kind: ChoiceFact, Keyed: true, Values: []string{"inactive", "pending", "firing"},
		Help: msg.Mark("The most severe state of the named alert, such as etcdNoLeader, across all members.")},

	{Of: "n", Name: "role", Kind: ChoiceFact, Help: msg.Mark("The member's current role."),
		Values: []string{"follower", "pre-candidate", "candidate", "leader", "learner"}},
	{Of: "n", Name: "site", Kind: TextFact, Help: msg.Mark("The site that the member is in, or none.")},
	{Of: "n", Name: "term", Kind: NumberFact, Help: msg.Mark("The member's current term.")},
	{Of: "n", Name: "commit", Kind: NumberFact, Help: msg.Mark("The member's commit index.")},
	{Of: "n", Name: "applied", Kind: NumberFact, Help: msg.Mark("The member's applied index.")},
	{Of: "n", Name: "last", Kind: NumberFact, Help: msg.Mark("The last index in the member's log.")},
	{Of: "n", Name: "first", Kind: NumberFact, Help: msg.Mark("The first index in the member's log.")},
	{Of: "n", Name: "log", Kind: TextFact,
		Help: msg.Mark("The terms of the member's last 100 entries, such as 1,1,2. If it is down, they come from its disk.")},
	{Of: "n", Name: "snapshot", Kind: NumberFact,
		Help: msg.Mark("The number of snapshots the member has received since it started.")},
	{Of: "n", Name: "leader", Kind: MemberFact, Help: msg.Mark("The current leader, according to this member.")},
	{Of: "n", Name: "vote", Kind: MemberFact,
		Help: msg.Mark("The candidate that the member voted for in its current term.")},
	{Of: "n", Name: "match", Kind: NumberFact,
		Help: msg.Mark("The highest log index that the leader knows is replicated on the member.")},
	{Of: "n", Name: "next", Kind: NumberFact,
		Help: msg.Mark("The next log index that the leader will send to the member.")},
	{Of: "n", Name: "sending", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The number of in-flight or held messages of a kind, such as append or snapshot, sent " +
			"by the member.")},
	{Of: "n", Name: "revision", Kind: NumberFact,
		Help: msg.Mark("The current revision of the member's local key-value store.")},
	{Of: "n", Name: "value", Kind: TextFact, Keyed: true,
		Help: msg.Mark("A key's value in the member's local key-value store.")},
	{Of: "n", Name: "up", Kind: FlagFact, Help: msg.Mark("Whether the member's process is running, even if paused.")},
	{Of: "n", Name: "compact", Kind: NumberFact,
		Help: msg.Mark("The member's compaction revision, below which reads fail, or -1 if it has never compacted.")},
	{Of: "n", Name: "rows", Kind: NumberFact,
		Help: msg.Mark("The number of key revisions in the member's database, including tombstones.")},
	{Of: "n", Name: "leases", Kind: NumberFact, Help: msg.Mark("The number of leases on the member.")},
	{Of: "n", Name: "watchers", Kind: NumberFact, Help: msg.Mark("The number of watchers on the member.")},
	{Of: "n", Name: "alarms", Kind: NumberFact, Help: msg.Mark("The number of active alarms on the member.")},
	{Of: "n", Name: "paused", Kind: FlagFact, Help: msg.Mark("Whether the member is paused.")},
	{Of: "n", Name: "rate", Kind: NumberFact,
		Help: msg.Mark("The number of keys the member wrote in the last second.")},
	{Of: "n", Name: "metric", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The value of one of the member's metrics, such as etcd_server_has_leader, summed over all labels.")},

	{Of: "c", Name: "last", Kind: ChoiceFact,
		Help:   msg.Mark("The outcome of the client's last request, or none if it has sent no requests."),
		Values: []string{"acknowledged", "failed", "indeterminate", "waiting"}},
	{Of: "c", Name: "acknowledged", Kind: NumberFact,
		Help: msg.Mark("The number of the client's etcd requests that succeeded.")},
	{Of: "c", Name: "indeterminate", Kind: NumberFact,
		Help: msg.Mark("The number of the client's etcd requests whose outcome is unknown.")},
	{Of: "c", Name: "site", Kind: TextFact, Help: msg.Mark("The site that the client is in, or none.")},
	{Of: "c", Name: "paused", Kind: FlagFact, Help: msg.Mark("Whether the client is paused.")},
	{Of: "c", Name: "error", Kind: TextFact,
		Help: msg.Mark("The error from the client's last request, or none if it succeeded.")},
	{Of: "c", Name: "output", Kind: TextFact,
		Help: msg.Mark("The latest output (stdout and stderr) of the client's last etcdctl command, or none if it has " +
			"printed " +
			"nothing yet.")},
	{Of: "c", Name: "exit", Kind: NumberFact,
		Help: msg.Mark("The exit code of the client's last command, or none if it is still running.")},
	{Of: "c", Name: "watching", Kind: NumberFact, Help: msg.Mark("The number of watches the client has open.")},
	{Of: "c", Name: "holding", Kind: NumberFact,
		Help: msg.Mark("The number of locks, elections and registrations that the client believes it holds.")},
	{Of: "c", Name: "expired", Kind: NumberFact,
		Help: msg.Mark("The number of the client's 8 latest leases that have expired.")},
	{Of: "c", Name: "member", Kind: MemberFact,
		Help: msg.Mark("The member that the client is using: that of its newest watch, or else of a keep-alive, or else " +
			"of its latest request. A fault can name it too, as in crash c1.member.")},
	{Of: "c", Name: "listed", Kind: NumberFact,
		Help: msg.Mark("The number of keys, up to 12, that the client believes exist in the range it began to watch last.")},
	{Of: "c", Name: "events", Kind: NumberFact,
		Help: msg.Mark("The number of events the client's watches have received.")},
	{Of: "c", Name: "seen", Kind: NumberFact,
		Help: msg.Mark("The latest revision that any of the client's watches has received.")},
	{Of: "c", Name: "synced", Kind: FlagFact,
		Help: msg.Mark("Whether all of the client's informers have completed their initial sync, or none if it has no " +
			"informers.")},
	{Of: "c", Name: "objects", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The number of objects in the client's informer cache for a resource.")},
	{Of: "c", Name: "rv", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The latest resourceVersion that the client's informer for a resource has seen.")},
	{Of: "c", Name: "states", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The number of times the client's informer for a resource has loaded all objects; 1 means it has " +
			"never " +
			"relisted.")},
	{Of: "c", Name: "requests", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The number of list and watch requests that the client's informer for a resource has sent.")},
	{Of: "c", Name: "answered", Kind: NumberFact,
		Help: msg.Mark("The number of requests in the client's requests add workloads that have been answered.")},
	{Of: "c", Name: "failed", Kind: NumberFact,
		Help: msg.Mark("The number of failed requests in the client's requests add workloads or, if it has none, of its " +
			"failed " +
			"etcd requests.")},
	{Of: "c", Name: "took", Kind: NumberFact,
		Help: msg.Mark("The latency in milliseconds of the latest request in the client's requests add workloads or, if it " +
			"has " +
			"none, of its last etcd request. The value is none while the request is pending.")},
	{Of: "c", Name: "working", Kind: NumberFact,
		Help: msg.Mark("The number of the client's controllers that are active, rather than waiting to become the leader.")},

	{Of: "a", Name: "up", Kind: FlagFact, Help: msg.Mark("Whether the API server's process is running, even if paused.")},
	{Of: "a", Name: "site", Kind: TextFact, Help: msg.Mark("The site that the API server is in, or none.")},
	{Of: "a", Name: "paused", Kind: FlagFact, Help: msg.Mark("Whether the API server is paused.")},
	{Of: "a", Name: "ready", Kind: FlagFact,
		Help: msg.Mark("Whether all of the API server's watch caches are initialized.")},
	{Of: "a", Name: "rv", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The resourceVersion of the API server's watch cache for a resource, such as pods.")},
	{Of: "a", Name: "oldest", Kind: NumberFact, Keyed: true,
		Help: msg.Mark("The oldest resourceVersion from which the API server can still start a watch on a resource.")},
	{Of: "a", Name: "fallbacks", Kind: NumberFact,
		Help: msg.Mark("The number of list requests that the API server sent to etcd because its watch cache was behind.")},
	{Of: "a", Name: "watches", Kind: NumberFact, Help: msg.Mark("The number of client watches open on the API server.")},
}

// Facts lists every fact as it is written in an expression, with its sentences.
func Facts() [][2]string { return FactsIn(msg.Text.English) }

// FactsIn is Facts in another language.
func FactsIn(language func(msg.Text) string) (list [][2]string) {
	for _, d := range facts {
		name, help := d.Name, msg.Marked(d.Help).In(language)
		if d.Of != "" {
			name = d.Of + "1." + name
		}
		if d.Keyed {
			name += keyed(d.Name)
		}
		if len(d.Values) > 0 {
			help += " " + msg.New("One of: %s.", strings.Join(d.Values, ", ")).In(language)
		}
		list = append(list, [2]string{name, help})
	}
	return list
}

// keyed is what follows a fact.
func keyed(name string) string {
	switch name {
	case "value":
		return " KEY"
	case "sending":
		return " KIND"
	case "metric", "alert":
		return " NAME"
	}
	return " RESOURCE"
}

// findFact returns the description of a fact, if its name exists and what it is about has such a fact.
func findFact(f Fact) (FactDoc, bool) {
	of := ""
	if _, is := f.Of.Member(); is {
		of = "n"
	} else if _, is := f.Of.Client(); is {
		of = "c"
	} else if _, is := f.Of.Server(); is {
		of = "a"
	} else if f.Of != "" {
		return FactDoc{}, false
	}
	for _, d := range facts {
		if d.Of == of && d.Name == f.Name {
			return d, true
		}
	}
	return FactDoc{}, false
}

// suggestFact names the fact that was probably meant, or all that could have stood there.
func suggestFact(f Fact) msg.Text {
	of, owner := "", ""
	if _, is := f.Of.Client(); is {
		of, owner = "c", string(f.Of)+"."
	} else if _, is := f.Of.Server(); is {
		of, owner = "a", string(f.Of)+"."
	} else if f.Of != "" {
		of, owner = "n", "n1."
		if _, is := f.Of.Member(); is {
			owner = string(f.Of) + "."
		}
	}
	var names []string
	for _, d := range facts {
		if d.Of == of {
			names = append(names, d.Name)
		}
	}
	for i := range names {
		names[i] = owner + names[i]
	}
	return suggest(owner+f.Name, names)
}

// want says what a fact can be compared with.
func (d FactDoc) want() msg.Text {
	switch d.Kind {
	case NumberFact:
		return msg.New("a whole number")
	case FlagFact:
		return msg.New("true or false")
	case ChoiceFact:
		return msg.New("one of: %s", strings.Join(d.Values, ", ")+", none")
	case MemberFact:
		return msg.New("a member such as n1, or none")
	default:
		return msg.New("text, or none")
	}
}

// allows reports whether a fact can be what the text says.
func (d FactDoc) allows(text string) bool {
	switch d.Kind {
	case FlagFact:
		return text == "true" || text == "false"
	case ChoiceFact:
		return slices.Contains(d.Values, text)
	case MemberFact:
		_, is := Name(text).Member()
		return is
	default:
		return true
	}
}
