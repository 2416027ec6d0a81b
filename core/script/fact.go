package script

import (
	"slices"
	"strings"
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
	{Name: "leader", Kind: MemberFact, Help: "The member that leads in the highest term; none if nobody does."},
	{Name: "leaders", Kind: NumberFact, Help: "How many running members believe that they lead."},
	{Name: "term", Kind: NumberFact, Help: "The highest term of all members."},
	{Name: "leaderless", Kind: NumberFact,
		Help: "For how many milliseconds nobody has led; if somebody leads, for how many nobody had before."},
	{Name: "revision", Kind: NumberFact, Help: "The newest revision that a member has applied."},
	{Name: "value", Kind: TextFact, Keyed: true,
		Help: "The value of a key at the newest revision that a member has applied."},
	{Name: "written", Kind: NumberFact, Help: "The revision of the last write of etcdctl; 0 before the first."},
	{Name: "branches", Kind: NumberFact, Help: "How many branches the run has: acting in the past begins one."},
	{Name: "newest", Kind: FlagFact, Help: "Whether the moment shown is the newest of its branch; false in the past."},
	{Name: "violation", Kind: TextFact,
		Help: "The rule that was broken, which ended the run; none as long as all hold. A script that expects one passes."},
	{Name: "violations", Kind: NumberFact, Help: "How many times a checker found a rule broken."},
	{Name: "alert", Kind: ChoiceFact, Keyed: true, Values: []string{"inactive", "pending", "firing"},
		Help: "The state of an alert by its name, such as etcdNoLeader, at the member where it is worst."},

	{Of: "n", Name: "role", Kind: ChoiceFact, Help: "The member's role in its term.",
		Values: []string{"follower", "pre-candidate", "candidate", "leader", "learner"}},
	{Of: "n", Name: "term", Kind: NumberFact, Help: "The member's term."},
	{Of: "n", Name: "commit", Kind: NumberFact, Help: "The last log index that the member knows to be committed."},
	{Of: "n", Name: "applied", Kind: NumberFact, Help: "The last log index that the member has applied."},
	{Of: "n", Name: "last", Kind: NumberFact, Help: "The last log index that the member holds."},
	{Of: "n", Name: "first", Kind: NumberFact, Help: "The first log index that the member holds."},
	{Of: "n", Name: "snapshot", Kind: NumberFact, Help: "How many snapshots the member has received since its start."},
	{Of: "n", Name: "leader", Kind: MemberFact, Help: "Who the member believes to lead."},
	{Of: "n", Name: "vote", Kind: MemberFact, Help: "Whom the member has voted for in its term."},
	{Of: "n", Name: "match", Kind: NumberFact, Help: "The last log index that the leader knows the member to hold."},
	{Of: "n", Name: "next", Kind: NumberFact, Help: "The log index that the leader sends the member next."},
	{Of: "n", Name: "sending", Kind: NumberFact, Keyed: true,
		Help: "How many of the member's messages of a kind, such as append or snapshot, are on their way or held."},
	{Of: "n", Name: "revision", Kind: NumberFact, Help: "The revision of the member's own key-value store."},
	{Of: "n", Name: "value", Kind: TextFact, Keyed: true, Help: "The value of a key in the member's own key-value store."},
	{Of: "n", Name: "up", Kind: FlagFact, Help: "Whether the member's process runs; a paused one does."},
	{Of: "n", Name: "compact", Kind: NumberFact,
		Help: "The revision below which the member reads nothing any more; -1: it has never compacted."},
	{Of: "n", Name: "rows", Kind: NumberFact,
		Help: "How many revisions of keys the member's database holds, tombstones included."},
	{Of: "n", Name: "leases", Kind: NumberFact, Help: "How many leases the member knows."},
	{Of: "n", Name: "watchers", Kind: NumberFact, Help: "How many watchers the member has."},
	{Of: "n", Name: "alarms", Kind: NumberFact, Help: "How many alarms are active at the member."},
	{Of: "n", Name: "paused", Kind: FlagFact, Help: "Whether the member is paused."},
	{Of: "n", Name: "rate", Kind: NumberFact,
		Help: "How many keys a second the member has written, over the last second."},
	{Of: "n", Name: "metric", Kind: NumberFact, Keyed: true,
		Help: "A metric of the member by its name, such as etcd_server_has_leader; over all labels."},

	{Of: "c", Name: "last", Kind: ChoiceFact, Help: "What became of the client's last request; none before the first.",
		Values: []string{"acknowledged", "failed", "indeterminate", "waiting"}},
	{Of: "c", Name: "acknowledged", Kind: NumberFact, Help: "How many of the client's requests to etcd went well."},
	{Of: "c", Name: "indeterminate", Kind: NumberFact, Help: "Of how many of them it cannot know what became."},
	{Of: "c", Name: "paused", Kind: FlagFact, Help: "Whether the client is paused."},
	{Of: "c", Name: "error", Kind: TextFact,
		Help: "The error that the client's last request ended with; none if it went well."},
	{Of: "c", Name: "output", Kind: TextFact,
		Help: "What the client's newest command of etcdctl printed last, on both streams; none before it has printed " +
			"anything."},
	{Of: "c", Name: "exit", Kind: NumberFact,
		Help: "The code that the client's newest command exited with; none until it has ended."},
	{Of: "c", Name: "watching", Kind: NumberFact, Help: "How many watches the client has open."},
	{Of: "c", Name: "events", Kind: NumberFact, Help: "How many events the client's watches have received."},
	{Of: "c", Name: "seen", Kind: NumberFact, Help: "The newest revision that one of the client's watches has received."},
	{Of: "c", Name: "synced", Kind: FlagFact,
		Help: "Whether all informers of the client have had a whole state; none if it has no informer."},
	{Of: "c", Name: "objects", Kind: NumberFact, Keyed: true,
		Help: "How many objects of a resource the client's informer knows."},
	{Of: "c", Name: "rv", Kind: NumberFact, Keyed: true,
		Help: "How far the client's informer of a resource is: its resourceVersion."},
	{Of: "c", Name: "states", Kind: NumberFact, Keyed: true,
		Help: "How often the client's informer of a resource got all objects anew; 1: only at its beginning."},
	{Of: "c", Name: "requests", Kind: NumberFact, Keyed: true,
		Help: "How many lists and watches the client's informer of a resource has asked for."},
	{Of: "c", Name: "answered", Kind: NumberFact,
		Help: "How many of the requests of the client's requests add have been answered."},
	{Of: "c", Name: "failed", Kind: NumberFact,
		Help: "How many of them have failed; without requests add, of its requests to etcd."},
	{Of: "c", Name: "took", Kind: NumberFact,
		Help: "How many milliseconds the newest of them took; without requests add, the client's last request. None while " +
			"it waits."},
	{Of: "c", Name: "working", Kind: NumberFact,
		Help: "How many of the client's controllers do their work, and do not wait to lead."},

	{Of: "a", Name: "up", Kind: FlagFact, Help: "Whether the API server's process runs; a paused one does."},
	{Of: "a", Name: "paused", Kind: FlagFact, Help: "Whether the API server is paused."},
	{Of: "a", Name: "ready", Kind: FlagFact, Help: "Whether the API server's caches of all resources are filled."},
	{Of: "a", Name: "rv", Kind: NumberFact, Keyed: true,
		Help: "How far the API server's cache of a resource is, such as pods: its resourceVersion."},
	{Of: "a", Name: "oldest", Kind: NumberFact, Keyed: true,
		Help: "The oldest resourceVersion from which a watch of a resource can still begin there."},
	{Of: "a", Name: "fallbacks", Kind: NumberFact,
		Help: "How many lists the API server has passed on to etcd because its cache was behind."},
	{Of: "a", Name: "watches", Kind: NumberFact, Help: "How many watches of clients the API server has."},
}

// Facts lists every fact as it is written in an expression, with its sentences.
func Facts() (list [][2]string) {
	for _, d := range facts {
		name, help := d.Name, d.Help
		if d.Of != "" {
			name = d.Of + "1." + name
		}
		if d.Keyed {
			name += keyed(d.Name)
		}
		if len(d.Values) > 0 {
			help += " One of: " + strings.Join(d.Values, ", ") + "."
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
func suggestFact(f Fact) string {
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
func (d FactDoc) want() string {
	switch d.Kind {
	case NumberFact:
		return "a whole number"
	case FlagFact:
		return "true or false"
	case ChoiceFact:
		return "one of " + strings.Join(d.Values, ", ") + " or none"
	case MemberFact:
		return "a member such as n1, or none"
	default:
		return "a text, or none"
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
