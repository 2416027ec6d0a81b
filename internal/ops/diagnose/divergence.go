package diagnose

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// divergenceRules find members with different data before any alarm. Such members pass their health checks.
var divergenceRules = []Rule{
	{ID: "sizes-differ", Points: Points{Corrupt: 3, Fragmented: 2}, Hint: true, Unusual: true, Find: sizesDiffer,
		Source: "etcdctl endpoint status",
		Says: msg.Mark("The members are at about the same point in the log, but one database is much larger " +
			"than another.")},
	{ID: "hashes-differ", Points: Points{Corrupt: 12}, Find: hashesDiffer, Source: "etcdctl endpoint hashkv",
		Says: msg.Mark("The members' hashes differ. This counts only at the same revision, and with no " +
			"compaction in between.")},
	{ID: "hashes-agree", Points: Points{Corrupt: -3}, Find: hashesAgree, Source: "etcdctl endpoint hashkv",
		Says: msg.Mark("The members' hashes agree.")},
}

var divergenceForms = []form{
	{cause: Corrupt, applies: citing("sizes-differ"), checks: []string{"hashes"},
		sentence: msg.Mark("The members' databases differ in size, so their data may differ too."),
		explanation: msg.Mark("The usual reason is harmless: one member was defragmented more recently. But a " +
			"member with wrong data also passes its health check, and only the hashes can tell."),
		look: msg.Mark("If the hashes are equal, so is the data. Add the output to the input, and Diagnose " +
			"reads it for you."),
		fix: msg.Mark("If one member's hash differs from the majority's, replace that member. Otherwise, " +
			"defragment to even out the sizes.")},
	{cause: Corrupt, applies: citing("hashes-differ", "revisions-differ"),
		explanation: msg.Mark("Members that have applied the same log must have the same data. Until a corruption " +
			"check raises the alarm, clients get different answers from different members.")},
	{cause: Fragmented, applies: citing("sizes-differ"),
		sentence: msg.Mark("The larger database files may just have more free space.")},
}

func sizesDiffer(a *Analysis, e *Evidence) {
	const leastBytes, nearEntries = 30e6, 1000
	rows := slices.DeleteFunc(slices.Clone(a.in.Statuses), func(s input.Status) bool { return s.Size == 0 })
	if len(rows) < 2 {
		return
	}
	size := func(s input.Status) int64 { return cmp.Or(s.InUse, s.Size) }
	bySize := func(x, y input.Status) int { return cmp.Compare(size(x), size(y)) }
	small, large := slices.MinFunc(rows, bySize), slices.MaxFunc(rows, bySize)

	// If the larger one has another size elsewhere, the tables are from before and after a defragmentation.
	hasShrunk := slices.ContainsFunc(rows, func(s input.Status) bool { return s.ID == large.ID && size(s) < size(large) })
	isFarApart := 2*size(large) >= 3*size(small) && size(large)-size(small) >= leastBytes
	if isFarApart && !hasShrunk && distance(small.Index, large.Index) <= nearEntries {
		e.quote(small.Line, large.Line)
		e.Detail = msg.New("from %s to %s", byteSize(size(small)), byteSize(size(large)))
	}
}

// lastHashes returns each endpoint's last hash, if it covers the same revisions as the very last one.
func (a *Analysis) lastHashes() (list []input.Hash) {
	for _, h := range slices.Backward(a.in.Hashes) {
		last := a.in.Hashes[len(a.in.Hashes)-1]
		isNew := !slices.ContainsFunc(list, func(later input.Hash) bool { return later.Endpoint == h.Endpoint })
		if isNew && h.Revision == last.Revision && h.Compacted == last.Compacted {
			list = slices.Insert(list, 0, h)
		}
	}
	return list
}

func countHashes(list []input.Hash) map[int64]int {
	counts := map[int64]int{}
	for _, h := range list {
		counts[h.Value]++
	}
	return counts
}

func hashesDiffer(a *Analysis, e *Evidence) {
	list := a.lastHashes()
	counts := countHashes(list)
	if len(counts) < 2 {
		return
	}
	majority := slices.IndexFunc(list, func(h input.Hash) bool { return 2*counts[h.Value] > len(list) })
	for _, h := range list {
		e.quote(h.Line)
		if majority >= 0 && h.Value != list[majority].Value {
			e.blame(a.roster.at(h.Endpoint))
		}
	}
	e.vague = list[0].Revision == 0 || majority < 0
}

func hashesAgree(a *Analysis, e *Evidence) {
	if list := a.lastHashes(); len(list) >= max(2, a.roster.size()) && len(countHashes(list)) == 1 {
		e.quote(list[0].Line, list[1].Line)
	}
}
