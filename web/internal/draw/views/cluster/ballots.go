package cluster

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// ballot is a vote, or a refusal because the candidate's log is behind.
type ballot struct {
	voter, candidate sim.Host
	granted          bool
}

const ballotsShown = 2

// latestBallots returns the last few different ones since an instant, oldest first.
func latestBallots(w *world.World, since sim.Time) (list []ballot) {
	j := w.Journal()
	for seq := j.Next() - 1; len(list) < ballotsShown; seq-- {
		r := j.At(seq)
		if r == nil || r.At < since {
			break
		}
		if r.Kind != journal.AtMember || r.Member.Kind != etcd.RaftEvent {
			continue
		}
		e := r.Member.Raft
		b := ballot{r.Where, sim.Member(e.Peer.Machine()), e.Kind == raft.VoteGranted && !e.Pre}
		if (b.granted || e.Kind == raft.VoteRefused && e.Why == raft.WhyLogBehind) && !slices.Contains(list, b) {
			list = append([]ballot{b}, list...)
		}
	}
	return list
}

// drawBallots draws each as a request and its answer. It returns where they end.
func (m *Model) drawBallots(c *picture.Canvas, box scene.Rect) float64 {
	const pitch = picture.PillHeight + 6
	if len(m.ballots) == 0 {
		c.Begin("no ballots")
		c.WriteIn(box.X, box.Y+pitch/2, box.W, tr.T("No votes yet."), picture.Note)
	}
	for i, b := range m.ballots {
		y, question := box.Y+(float64(i)+0.5)*pitch, tr.T("%s asks %s", b.candidate, b.voter)+" →"
		answer, fill, ink := tr.T("refused: %s's log was behind", b.candidate), picture.SlowSoft, picture.Slow
		if b.granted {
			answer, fill, ink = tr.T("%s votes for %s", b.voter, b.candidate), picture.DataSoft, picture.DataInk
		}
		c.BeginAt("ballot "+strconv.Itoa(i), box.X, y)
		c.Write(box.X, y, question, picture.Strong)
		c.Pill(box.X+picture.Strong.Width(question)+8, y, answer, picture.Paint{Fill: fill}, ink)
	}
	return box.Y + ballotsShown*pitch
}
