package page

import "strings"

// glossary explains in a line each what the page speaks of.
var glossary = [...]struct{ word, line string }{
	{"cluster", "a few members that keep the same data"},
	{"member", "one etcd process with its disk: n1, n2, …"},
	{"client", "a program that reads and writes: c1, c2, …"},
	{"leader", "the member that orders all writes"},
	{"follower", "a member that copies the leader"},
	{"candidate", "a member that asks for votes"},
	{"pre-candidate", "a member that asks whether it would win a vote"},
	{"pre-vote", "asking first whether a vote would be won"},
	{"learner", "a member that copies but does not vote"},
	{"term", "one leader's time in office, numbered"},
	{"majority", "more than half of the voting members; also called quorum"},
	{"election", "how the members choose a leader"},
	{"election timeout", "how long a follower waits for a leader"},
	{"heartbeat", "the leader's sign of life"},
	{"log", "the list of all changes, in order"},
	{"entry", "one line of the log"},
	{"append", "the leader's request to add entries"},
	{"disk write", "the moment an entry is safe from a crash; also called fsync"},
	{"committed", "on a majority's disks, so never lost"},
	{"applied", "carried out on a member's data"},
	{"revision", "a count of all changes to the data"},
	{"compaction", "forgetting revisions older than one"},
	{"snapshot", "the whole data instead of the log up to there"},
	{"watch", "receiving each change to some keys"},
	{"lease", "keys that vanish unless it is renewed"},
	{"alarm", "a state, such as no space, that stops writes"},
	{"quota", "how large a member's database may grow"},
	{"split", "members that cannot reach each other"},
	{"indeterminate", "the client cannot know whether its write counts"},
	{"linearizable", "every read sees every write answered before it"},
	{"API server", "Kubernetes' only door to etcd: a1, a2, …"},
	{"watch cache", "the latest changes, which an API server keeps for its clients"},
	{"resourceVersion", "the revision of an object's last change, handed on by Kubernetes"},
	{"informer", "a program that keeps a copy of all objects of a kind"},
	{"410 Gone", "you ask for changes that are no longer kept: list everything again"},
	{"bookmark", "you know everything up to this version"},
	{"run", "all that happens; the same settings and the same seed give the same run"},
	{"branch", "what follows when you act in the past"},
}

// explainedMost is how many words of a text are explained: each is one more stop for the Tab key.
const explainedMost = 2

// explained is a text whose first words of the glossary say what they mean when they are pointed at or have the focus.
func explained(text string) []Node {
	var out []Node
	known := map[string]bool{}
	from := 0
	for at := 0; at < len(text) && len(known) < explainedMost; {
		end := at
		for end < len(text) && (text[end] >= 'a' && text[end] <= 'z' || text[end] == '-') {
			end++
		}
		if end == at {
			at++
			continue
		}
		if line := meaningOf(text[at:end]); line != "" && !known[line] && (at == 0 || text[at-1] == ' ') {
			known[line] = true
			out = append(out, Node{Text: text[from:at]}, h("span", class("meant"), attr("tabindex", "0"), text[at:end],
				h("span", class("tip-text"), " "+line)))
			from = end
		}
		at = end
	}
	return append(out, Node{Text: text[from:]})
}

// meaningOf is the glossary's line on a word, also in the plural; "" if it has none.
func meaningOf(word string) string {
	one := strings.TrimSuffix(word, "s")
	if stem, ok := strings.CutSuffix(word, "ies"); ok {
		one = stem + "y"
	}
	for i := range glossary {
		if w := glossary[i].word; w == word || w == one {
			return glossary[i].line
		}
	}
	return ""
}

// words is the whole glossary.
func words() Node {
	list := h("dl", class("words"))
	for i := range glossary {
		list.add(h("div", h("dt", glossary[i].word), h("dd", glossary[i].line)))
	}
	return list
}
