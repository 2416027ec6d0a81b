package narrate_test

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/views/raftview"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// cardReader follows a sitting turn by turn, on a run of its own. It opens the cards about each kind of event the first
// few times that the hearing meets it, so the rare ones come up wherever the sitting happens to look.
type cardReader struct {
	*sitting
	trailing *run.Run
	met      map[string]int // by kind, in the whole hearing
}

// latestReader belongs to the sitting under way. Hearings do not run in parallel.
var latestReader cardReader

const (
	timesPerKind = 2
	// Beyond that, the cards of one in so many records are opened.
	recordsPerCard = 400
)

// readWhyCards opens some Why cards and Raft cards, at the moments since it was last called.
func (s *sitting) readWhyCards() {
	c := &latestReader
	if c.sitting != s {
		c.begin(s)
	}

	// The sitting evaluates a claim at whatever moment its player's run is.
	shown := s.play.Run
	s.play.Run = c.trailing
	for c.trailing.World().Turn() < shown.World().Turn() && c.readTurn() {
	}
	s.play.Run = shown
}

func (c *cardReader) begin(s *sitting) {
	isForCards := strings.Contains(s.trial.name, "why-")
	if c.sitting == nil || c.hearing != s.hearing || isForCards {
		c.met = map[string]int{}
	}
	trailing, err := run.New(s.trial.cfg, s.trial.tape)
	if err != nil {
		s.t.Fatal(err)
	}
	c.sitting, c.trailing = s, trailing
}

func (c *cardReader) isDue(kind ...any) bool {
	key := fmt.Sprintln(kind...)
	c.met[key]++
	return c.met[key] <= timesPerKind || c.random.IntN(recordsPerCard) == 0
}

func (c *cardReader) readTurn() bool {
	from := c.trailing.World().Journal().Next()
	if !c.trailing.Step() {
		return false
	}
	j := c.trailing.World().Journal()
	for seq := from; seq < j.Next(); seq++ {
		c.readRecord(j.At(seq))
	}
	return true
}

func (c *cardReader) readRecord(r *journal.Record) {
	if r.Packet != nil && r.Packet.Raft() != nil && c.isDue(c.kindOfRaftMessage(r)...) {
		c.openRaftCard(r.Packet)
	}
	if r.Kind == journal.Commanded {
		for _, flight := range c.trailing.World().InFlight() {
			if flight.Raft() != nil && c.isDue(fmt.Sprintf("%T", r.Command), c.kindOfReceiver(flight.Packet)) {
				c.openRaftCard(flight.Packet)
			}
		}
	}
	if r.Kind == journal.AtMember && c.isDue("member", r.Member.Kind, r.Member.Raft.Kind, r.Member.Raft.Granted,
		r.Member.Raft.Need) {
		c.openRaftState(r.Where)
	}
}

// kindOfRaftMessage tells apart the situations that get different cards.
func (c *cardReader) kindOfRaftMessage(r *journal.Record) []any {
	w, m := c.trailing.World(), r.Packet.Raft()
	kind := []any{r.Kind, r.Rule, m.Type, m.Reject, m.Index == 0, min(len(m.Entries), 1), w.Off(),
		c.kindOfReceiver(r.Packet)}
	if len(m.Entries) > 0 {
		kind = append(kind, m.Entries[0].Type)
	}
	for seq := r.Seq + 1; r.Kind == journal.Received && seq < w.Journal().Next(); seq++ {
		e := &w.Journal().At(seq).Member
		if w.Journal().At(seq).Kind == journal.AtMember && e.Kind == etcd.RaftEvent {
			kind = append(kind, e.Raft.Kind, e.Raft.Why, e.Raft.Hint == 0)
		}
	}
	return kind
}

func (c *cardReader) kindOfReceiver(p *journal.Packet) [8]int {
	w, m := c.trailing.World(), p.Raft()
	receiver := w.Members()[p.To.Number()-1]
	kind := [8]int{flag01(w.Network().Cut(p.From, p.To)), flag01(w.Appeared(p.To)), flag01(receiver.Up())}
	if receiver.Up() {
		node := receiver.Node()
		_, isPeer := node.ProgressOf(m.From)
		kind[3], kind[4], kind[5] = flag01(receiver.Paused()), flag01(isPeer), int(node.Role())
		kind[6], kind[7] = cmp.Compare(m.Term, node.Term()), cmp.Compare(m.Index, node.Commit())
	}
	return kind
}

func flag01(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (c *cardReader) openRaftCard(p *journal.Packet) {
	var model raftview.Model
	model.Project(c.trailing, view.Lens{Select: wire.Selection{Of: wire.SelectMessage, Number: int64(p.ID)}})
}

func (c *cardReader) openRaftState(h sim.Host) {
	var model raftview.Model
	model.Adjust(raftview.ShowMember(h.String()))
	model.Project(c.trailing, view.Lens{})
}
