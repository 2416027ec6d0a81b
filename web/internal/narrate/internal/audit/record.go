package audit

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// record returns a record of the run, which may be later than the moment: a story lists what is to come after a rewind.
func (m *moment) record(seq uint64) *journal.Record {
	if r := m.Journal().At(seq); r != nil {
		return r
	}
	w := m.Clone()
	for w.Journal().Next() <= seq && w.Step() {
	}
	return w.Journal().At(seq)
}

func isOfKind(r *journal.Record, kind any) bool {
	switch kind := kind.(type) {
	case journal.Kind:
		return r.Kind == kind
	case raft.EventKind:
		return isRaft(r, kind)
	case etcd.EventKind:
		return r.Kind == journal.AtMember && r.Member.Kind == kind
	case client.EventKind:
		return r.Kind == journal.AtClient && r.Client.Kind == kind
	}
	panic(fmt.Sprintf("audit: %T is not a kind of record", kind))
}

func recorded(m *moment, c claim.Recorded) error {
	r := m.record(c.Seq)
	if r == nil || !isOfKind(r, c.Kind) {
		return fmt.Errorf("record %d is not a %T(%v)", c.Seq, c.Kind, c.Kind)
	}

	hosts := []sim.Host{r.Where, hostOf(r.Member.Raft.Peer)}
	if r.Packet != nil {
		hosts = append(hosts, r.Packet.From, r.Packet.To)
	}
	for _, h := range c.Hosts {
		if h != 0 && !slices.Contains(hosts, h) {
			return fmt.Errorf("record %d is not about %v", c.Seq, h)
		}
	}

	found := contentsOf(r.Member, r.Client, r.Text)
	if r.Packet != nil {
		found.add(reflect.ValueOf(r.Packet.Payload), 0)
	}
	for _, n := range c.Numbers {
		if !found.numbers[n] {
			return fmt.Errorf("record %d does not have the number %d", c.Seq, n)
		}
	}
	hasText := slices.ContainsFunc(found.texts, func(text string) bool { return strings.Contains(text, c.Text) })
	return unless(hasText, "record %d does not say %q", c.Seq, c.Text)
}

func gave(m *moment, c claim.Gave) error {
	w := m.World
	if w.Now() <= c.At {
		w = m.Clone()
		w.Advance(c.At, math.MaxInt32)
	}
	given := false
	records(w, func(r *journal.Record) {
		given = given || r.Kind == journal.Commanded && r.At == c.At && r.Command.String() == c.Command.String()
	})
	if !given {
		return fmt.Errorf("%q was not carried out at %v", c.Command, c.At)
	}

	found := contentsOf(c.Command)
	for h := range sim.Host(sim.Hosts) {
		if c.Hosts&h.Bit() != 0 && !slices.Contains(found.texts, h.String()) {
			return fmt.Errorf("%q does not name %v", c.Command, h)
		}
	}
	for _, n := range c.Numbers {
		if !found.numbers[n] {
			return fmt.Errorf("%q does not have the number %d", c.Command, n)
		}
	}
	return nil
}

func init() {
	register(recorded)
	register(gave)
	register(func(m *moment, c claim.KubeCall) error {
		p := m.record(c.Record).Packet
		x, _ := p.Payload.(*kubeapi.Request)
		isSuch := x != nil && x.Verb == c.Verb && x.Resource == c.Resource && x.Sub == c.Sub
		return unless(isSuch && p.To == c.Server, "the message is: %s", p.Label())
	})
}
