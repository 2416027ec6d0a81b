package audit

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// cardStep is a message and its receiver. The cards go by the events that Raft reports, so the audit ignores those and
// compares the receiver's states and what it sends.
type cardStep struct {
	sent          *raft.Message
	member        *etcd.Member
	before, after *raft.Node
	err           error
}

// cardStepOf gives the message to a copy of its receiver, unless the values are only about the message.
func cardStepOf(m *moment, c claim.CardStep, values ...claim.CardValue) (*cardStep, error) {
	r := m.record(c.Record)
	if r == nil || r.Packet == nil || r.Packet.Raft() == nil {
		return nil, fmt.Errorf("record %d has no Raft message", c.Record)
	}
	s, receiver := &cardStep{sent: r.Packet.Raft()}, r.Packet.To.Number()-1
	if !slices.ContainsFunc(values, func(v claim.CardValue) bool { return v.Of > claim.CardSent }) {
		return s, nil
	}

	then := m
	if c.Turn > 0 {
		then = m.auditor.after(c.Turn - 1)
	}
	s.member = then.Members()[receiver]
	if !s.member.Up() {
		return nil, fmt.Errorf("%v is down", r.Packet.To)
	}
	s.before, s.after = s.member.Node(), s.member.Node().Clone()
	s.err = s.after.Step(*s.sent)
	if c.Turn == 0 {
		return s, nil
	}
	return s, s.agreesWith(m.auditor.after(c.Turn).Members()[receiver])
}

// agreesWith compares the copy with the member itself, which may have gone further in the same turn.
func (s *cardStep) agreesWith(real *etcd.Member) error {
	if !real.Up() {
		return nil
	}
	node := real.Node()
	agrees := node.Term() >= s.after.Term() && node.Commit() >= s.after.Commit() && node.LastIndex() >= s.after.LastIndex()
	return unless(agrees, "the receiver did not handle the message in that turn")
}

// cardReady returns what a node has to do next.
func cardReady(node *raft.Node) raft.Ready {
	node = node.Clone()
	node.Advance()
	return node.Ready()
}

func cardOutbox(node *raft.Node) []raft.Message {
	ready := cardReady(node)
	return slices.Concat(ready.Messages, ready.AfterSync)
}

func (s *cardStep) reply(kind raft.MessageType) *raft.Message {
	isOther := func(m raft.Message) bool { return m.Type != kind }
	earlier, all := slices.DeleteFunc(cardOutbox(s.before), isOther), slices.DeleteFunc(cardOutbox(s.after), isOther)
	if len(all) <= len(earlier) {
		return nil
	}
	return &all[len(all)-1]
}

func (s *cardStep) value(v claim.CardValue) (int64, error) {
	switch v.Of {
	case claim.CardConstant:
		return v.Plus + int64(v.Host), nil
	case claim.CardSent:
		return v.Plus + cardField(s.sent, v.What), nil
	case claim.CardBefore:
		return v.Plus + s.state(s.before, v), nil
	case claim.CardAfter:
		return v.Plus + s.state(s.after, v), nil
	}
	reply := s.reply(v.Reply)
	if reply == nil {
		return 0, fmt.Errorf("the receiver sends no %v", v.Reply)
	}
	return v.Plus + cardField(reply, v.What), nil
}

func cardField(m *raft.Message, what claim.Quantity) int64 {
	switch what {
	case claim.CardType:
		return int64(m.Type)
	case claim.CardFrom:
		return int64(hostOf(m.From))
	case claim.CardTo:
		return int64(hostOf(m.To))
	case claim.Term:
		return int64(m.Term)
	case claim.Commit:
		return int64(m.Commit)
	case claim.CardIndex:
		return int64(m.Index)
	case claim.CardLogTerm:
		return int64(m.LogTerm)
	case claim.CardRejects:
		return bit(m.Reject)
	case claim.CardHint:
		return int64(m.RejectHint)
	case claim.CardEntries:
		return int64(len(m.Entries))
	case claim.CardConfigures:
		return bit(len(m.Entries) > 0 && m.Entries[0].Type != raft.EntryNormal)
	case claim.CardSnapshotIndex:
		return int64(m.Snapshot.Index)
	case claim.CardSnapshotTerm:
		return int64(m.Snapshot.Term)
	}
	panic(fmt.Sprintf("audit: a message has no %q", what))
}

func (s *cardStep) state(node *raft.Node, v claim.CardValue) int64 {
	switch v.What {
	case claim.Role:
		return int64(node.Role())
	case claim.Term:
		return int64(node.Term())
	case claim.Vote:
		return int64(hostOf(node.Vote()))
	case claim.Follows:
		return int64(hostOf(node.Lead()))
	case claim.Commit:
		return int64(node.Commit())
	case claim.FirstIndex:
		return int64(node.FirstIndex())
	case claim.LastIndex:
		return int64(node.LastIndex())
	case claim.CardLastTerm:
		return int64(node.LastTerm())
	case claim.EntryTerm:
		term, _ := node.TermAt(raft.Index(v.At))
		return int64(term)
	case claim.CardElapsed:
		return int64(node.ElectionElapsed())
	case claim.CardTimeout:
		return int64(s.member.Config().ElectionTicks)
	case claim.CardQueued:
		return int64(len(cardOutbox(node)))
	case claim.CardFindsLoss:
		return bit(errors.Is(s.err, raft.ErrLogLost))
	case claim.CardReleaseRead:
		reads := cardReady(node).Reads
		if len(reads) == 0 {
			return -1
		}
		return int64(reads[len(reads)-1].Index)
	}
	return s.ofPeers(node, v)
}

// ofPeers reads what a node knows about the others.
func (s *cardStep) ofPeers(node *raft.Node, v claim.CardValue) (n int64) {
	progress, isTracked := node.ProgressOf(s.sent.From)
	if v.Host != 0 && v.Host != hostOf(s.sent.From) {
		return -1
	}
	voters := node.Conf().Voters
	switch v.What {
	case claim.Match:
		return int64(progress.Match)
	case claim.CardNext:
		return int64(progress.Next)
	case claim.CardTracks:
		return bit(isTracked)
	case claim.CardActive:
		return bit(progress.RecentActive)
	case claim.Voters:
		return int64(len(voters))
	case claim.Quorum:
		return int64(len(voters)/2 + 1)
	case claim.Confirmed:
		for _, id := range voters {
			peer, _ := node.ProgressOf(id)
			n += bit(int64(peer.Match) >= v.At)
		}
		return n
	case claim.CardGranted, claim.CardRefused:
		for _, id := range voters {
			granted, answered := node.VoteFrom(id)
			if !answered && id == s.sent.From {
				granted, answered = !s.sent.Reject, true
			}
			n += bit(answered && granted == (v.What == claim.CardGranted))
		}
		return n
	}
	panic(fmt.Sprintf("audit: a receiver has no %q", v.What))
}

// cardRelation returns two values, and the sign that is true of them.
func cardRelation(m *moment, c claim.CardStep, left, right claim.CardValue) (a int64, sign string, b int64, err error) {
	s, err := cardStepOf(m, c, left, right)
	if err != nil {
		return 0, "", 0, err
	}
	a, leftErr := s.value(left)
	b, rightErr := s.value(right)
	switch {
	case a < b:
		sign = "<"
	case a > b:
		sign = ">"
	default:
		sign = "="
	}
	return a, sign, b, cmp.Or(leftErr, rightErr)
}

func cardCompares(m *moment, c claim.CardCompares) error {
	a, sign, b, err := cardRelation(m, c.Step, c.Left, c.Right)
	return cmp.Or(err, unless(strings.Contains(c.Signs, sign), "%+v and %+v are %d %s %d, not %s", c.Left, c.Right, a,
		sign, b, c.Signs))
}

func cardPrints(m *moment, c claim.CardPrints) error {
	a, sign, b, err := cardRelation(m, c.Step, c.Left, c.Right)
	isRight := slices.Equal(strings.Fields(c.Text), []string{fmt.Sprint(a), sign, fmt.Sprint(b)})
	return cmp.Or(err, unless(isRight, "%s and %s are %d %s %d", c.Left.What, c.Right.What, a, sign, b))
}

func cardWaited(m *moment, c claim.CardWaited) error {
	arrival := m.record(c.Arrival)
	if arrival.Kind != journal.Received || arrival.Where != c.Receiver {
		return fmt.Errorf("record %d is no arrival at %v", c.Arrival, c.Receiver)
	}
	for seq := c.Arrival + 1; seq < m.Journal().Next() && m.record(seq).Turn == arrival.Turn; seq++ {
		r := m.record(seq)
		if r.Cause == c.Arrival && r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent {
			return fmt.Errorf("%v %v at once", r.Where, r.Member.Raft)
		}
	}
	return nil
}

func cardAnswered(m *moment, c claim.CardAnswered) error {
	node := m.Members()[c.Candidate.Number()-1].Node()
	var voters sim.Set
	for _, id := range node.Conf().Voters {
		granted, answered := node.VoteFrom(id)
		answer := bit(granted || id == node.ID()) - bit(answered && !granted)
		if answer == int64(c.Answer) {
			voters |= hostOf(id).Bit()
		}
	}
	return unless(voters == c.Voters, "the answer %d is from %b, not %b", c.Answer, voters, c.Voters)
}

func init() {
	register(cardCompares)
	register(cardPrints)
	register(cardWaited)
	register(cardAnswered)
	register(func(m *moment, c claim.CardTurnedAway) error {
		p := m.record(c.Record).Packet
		receiver := m.Members()[p.To.Number()-1]
		return unless(p.Peer().To != receiver.ID() || p.Peer().Cluster != receiver.ClusterID(), "it is meant for %v", p.To)
	})
	ofRun[claim.CardAppeared] = func(s subject) int64 { return bit(s.w.Appeared(s.host)) }
	ofProcess[claim.CardUnacknowledged] = func(s subject) int64 {
		// The machine no longer has the member's ID if it has been wiped.
		for _, id := range slices.Concat(s.Conf().Voters, s.Conf().Learners) {
			if progress, _ := s.Node().ProgressOf(id); int64(hostOf(id)) == s.at {
				return int64(progress.Next) - 1 - int64(progress.Match)
			}
		}
		return 0
	}
}
