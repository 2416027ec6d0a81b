package cluster

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// history is what happened to the entries in sight, as far as the journal still has it. Only figures show it.
type history struct {
	overwritten map[slot]string   // the entry that was there before
	majorities  map[uint64]uint64 // by index: the members whose copies the leader counted, with bit 1 for n1
}

// slot is a position in one member's log.
type slot struct {
	member sim.Host
	index  uint64
}

func readHistory(w *world.World, first uint64) history {
	const recordsMost = 20_000
	h, j, proposed := history{map[slot]string{}, map[uint64]uint64{}}, w.Journal(), map[slot]*raft.Entry{}
	for seq := max(j.First(), max(j.Next(), recordsMost+1)-recordsMost); seq < j.Next(); seq++ {
		r := j.At(seq)
		if r.Kind == journal.Sent && r.Packet.Raft() != nil {
			entries := r.Packet.Raft().Entries
			for i := range entries {
				if index := uint64(entries[i].Index); index >= first {
					proposed[slot{r.Packet.From, index}] = &entries[i]
				}
			}
		}
		e := &r.Member.Raft
		if r.Kind != journal.AtMember || r.Member.Kind != etcd.RaftEvent {
			continue
		}
		for i := max(uint64(e.Index), first); i <= uint64(e.Last); i++ {
			if at := (slot{r.Where, i}); e.Kind == raft.Truncated && proposed[at] != nil {
				label := readings.EntryLabel(proposed[at])
				h.overwritten[at] = label.Head + label.Tail
				delete(proposed, at)
			} else if e.Kind == raft.EntriesCommitted && h.majorities[i] == 0 {
				h.majorities[i] = uint64(e.Set)
			}
		}
	}
	return h
}

var majorityPaint = picture.Paint{Stroke: picture.Good, Width: 2.5}

// drawMajorities outlines the copies that committed each term's first entry in sight, and returns where its legend
// ends.
func (m *Model) drawMajorities(c *picture.Canvas, g *grid, top float64) float64 {
	c.Begin("majorities")
	firsts := slices.CompactFunc(m.shown(g), func(a, b uint64) bool { return m.termAt(a) == m.termAt(b) })
	firsts = slices.DeleteFunc(firsts, func(i uint64) bool { return m.history.majorities[i] == 0 })
	has := func(index uint64, row int) bool { return m.history.majorities[index]&(2<<row) != 0 }
	var numbers []string
	for _, index := range firsts {
		numbers = append(numbers, strconv.FormatUint(index, 10))
		for k := 0; k < len(g.order); k++ {
			if !has(index, g.order[k]) {
				continue
			}
			box := g.cell(g.order[k], m.column(g, index))
			for ; k+1 < len(g.order) && has(index, g.order[k+1]); k++ {
				box.H += g.tops[g.order[k+1]] - g.tops[g.order[k]]
			}
			c.Box(box, 7, majorityPaint)
		}
	}
	if len(firsts) > 0 {
		c.Legend(top+14).Swatch(majorityPaint, tr.N(len(firsts), "the majority that committed entry %s",
			"the majorities that committed entries %s", strings.Join(numbers, ", ")))
	}
	var common []string
	for row := range m.Rows {
		if len(firsts) == 2 && has(firsts[0], row) && has(firsts[1], row) {
			common = append(common, m.Rows[row].Name)
		}
	}
	if common != nil {
		words := tr.T("Both majorities include %s.", strings.Join(common, ", "))
		c.WriteIn(c.Area.X, top+36, c.Area.W, words, picture.Strong.In(picture.Good))
		c.Text += " " + words
	}
	return top + 42
}

// termNames returns the wordings for a term's band. A figure without the network has no other place to name the leader.
func termNames(c *picture.Canvas, term uint64) (names []string) {
	if c.Has("log") && !c.Fits() {
		for _, s := range c.Frame.Timeline.Spans {
			if s.Term == term && s.Leader != "" {
				names = []string{tr.T("term %d, leader %s", term, s.Leader), tr.T("%s's term %d", s.Leader, term)}
				if s.To < c.Frame.Playback.Now { // It no longer leads.
					names = names[1:]
				}
			}
		}
	}
	return append(names, tr.T("term %d", term))
}
