// Package glossary defines the terms that the page uses, for the help dialog and for tooltips in running text.
package glossary

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

var entries = [...]struct{ term, definition string }{
	{tr.Mark("cluster"), tr.Mark("A group of members that store the same data.")},
	{tr.Mark("member"), tr.Mark("One etcd process and its disk: n1, n2 and so on.")},
	{tr.Mark("client"), tr.Mark("A process that reads and writes keys: c1, c2 and so on.")},
	{tr.Mark("leader"), tr.Mark("The member that decides the order of all writes.")},
	{tr.Mark("follower"), tr.Mark("A member that replicates the leader's log.")},
	{tr.Mark("candidate"), tr.Mark("A member that is requesting votes to become the leader.")},
	{tr.Mark("pre-candidate"), tr.Mark("A member that is checking whether it could win an election.")},
	{tr.Mark("pre-vote"), tr.Mark("A trial election that doesn't increase the term.")},
	{tr.Mark("learner"), tr.Mark("A member that replicates the log but doesn't vote.")},
	{tr.Mark("term"), tr.Mark("A numbered period with at most one leader.")},
	{tr.Mark("quorum"), tr.Mark("A majority of the voting members.")},
	{tr.Mark("election"), tr.Mark("A vote in which the members choose a leader.")},
	{tr.Mark("election timeout"), tr.Mark("How long a follower waits for a heartbeat before it starts an election.")},
	{tr.Mark("heartbeat"), tr.Mark("A periodic message that tells followers the leader is alive.")},
	{tr.Mark("log"), tr.Mark("The ordered list of all changes, replicated to every member.")},
	{tr.Mark("entry"), tr.Mark("One change in the log.")},
	{tr.Mark("append"), tr.Mark("The leader's request to add entries to a follower's log.")},
	{tr.Mark("fsync"), tr.Mark("A disk flush, after which the written data survives a crash.")},
	{tr.Mark("committed"), tr.Mark("Stored on disk by a quorum, so it can't be lost.")},
	{tr.Mark("applied"), tr.Mark("Executed against a member's key-value store.")},
	{tr.Mark("revision"), tr.Mark("A counter that increases with every change to the store.")},
	{tr.Mark("compaction"), tr.Mark("Deleting the history before a revision.")},
	{tr.Mark("snapshot"), tr.Mark("A copy of the whole store, which replaces the log up to that point.")},
	{tr.Mark("watch"), tr.Mark("A stream of every change to a key or a range of keys.")},
	{tr.Mark("lease"), tr.Mark("A timer that deletes its keys unless a client keeps renewing it.")},
	{tr.Mark("alarm"), tr.Mark("A condition, such as NOSPACE, that makes the cluster reject writes.")},
	{tr.Mark("quota"), tr.Mark("The maximum size of a member's database file.")},
	{tr.Mark("partition"), tr.Mark("A network failure that splits the members into groups.")},
	{tr.Mark("linearizable"), tr.Mark("Every read sees all writes that completed before it started.")},
	{tr.Mark("API server"), tr.Mark("The only Kubernetes component that talks to etcd: a1, a2 and so on.")},
	{tr.Mark("watch cache"), tr.Mark("The recent changes that an API server keeps in memory for its clients.")},
	{"resourceVersion", tr.Mark("The etcd revision at which a Kubernetes object last changed.")},
	{tr.Mark("informer"), tr.Mark("A client-side cache of Kubernetes objects, kept current by a watch.")},
	{"410 Gone", tr.Mark("The changes that a client asked for are no longer kept, so it has to list again.")},
	{tr.Mark("bookmark"), tr.Mark("A watch event that only reports the current resourceVersion.")},
	{tr.Mark("run"), tr.Mark("One simulation: its settings, its seed and your commands.")},
	{tr.Mark("seed"), tr.Mark("The number that determines all randomness in a run.")},
	{tr.Mark("branch"), tr.Mark("An alternative history, created when you act in the past.")},
}

// Define returns the definition of an English term, or "".
func Define(term string) string {
	for _, e := range entries {
		if e.term == term {
			return tr.Lookup(e.definition)
		}
	}
	return ""
}

// annotatedMost limits the tooltips in one text, because each is a tab stop.
const annotatedMost = 2

// Annotate gives the first few terms in a text a tooltip with their definition.
func Annotate(prose string) []h.Node {
	var paragraph h.Node
	seen := map[int]bool{}
	for at := 0; at < len(prose); {
		entry, length := termAt(prose[at:])
		if entry >= 0 && !seen[entry] && len(seen) < annotatedMost {
			seen[entry] = true
			paragraph.Add(h.El("span", h.Class("meant"), h.TabStop(true), prose[at:at+length],
				h.El("span", h.Class("tip-text"), " "+tr.Lookup(entries[entry].definition))))
			at += length
		}
		word, _, _ := strings.Cut(prose[at:], " ")
		next := min(at+len(word)+1, len(prose))
		paragraph.Add(h.Text(prose[at:next]))
		at = next
	}
	return paragraph.Kids
}

// termAt returns the longest term that a text starts with, also as an English plural, or -1.
func termAt(prose string) (entry, length int) {
	entry = -1
	for i := range entries {
		term := tr.Lookup(entries[i].term)
		for _, form := range [...]string{term, term + "s", strings.TrimSuffix(term, "y") + "ies"} {
			rest, ok := strings.CutPrefix(prose, form)
			if ok && len(form) > length && (rest == "" || strings.ContainsRune(" .,:;?'", rune(rest[0]))) {
				entry, length = i, len(form)
			}
		}
	}
	return entry, length
}

// List returns the whole glossary.
func List() h.Node {
	list := h.El("dl", h.Class("words"))
	for _, e := range entries {
		list.Add(h.El("div", h.El("dt", tr.Lookup(e.term)), h.El("dd", tr.Lookup(e.definition))))
	}
	return list
}
