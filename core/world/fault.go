package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// What a person does to the network, and to single messages.

// command carries out a command about the network.
func (n *network) command(s *state, c script.Command) error {
	switch c := c.(type) {
	case script.Split:
		return n.split(s, c)
	case script.Cut:
		return n.eachWay(s, c, c.From, c.To, c.Both, func(from, to sim.Host) error {
			if n.CutAlone(from, to) {
				return refuse("%v > %v is already cut", n.endOf(c, from), n.endOf(c, to))
			}
			return nil
		}, func(from, to sim.Host) {
			n.Add(sim.Rule{From: from.Bit(), To: to.Bit(), Fate: sim.Drop, Name: c.String(), OfSite: namesSite(c)})
		})
	case script.Mend:
		return n.eachWay(s, c, c.From, c.To, c.Both, func(from, to sim.Host) error {
			if !n.CutAlone(from, to) {
				return refuse("%v > %v is not cut. To end a partition, run: heal", n.endOf(c, from), n.endOf(c, to))
			}
			return nil
		}, func(from, to sim.Host) {
			n.Remove(func(r sim.Rule) bool { return r.Only(from, to, sim.Drop) })
		})
	case script.Latency:
		if c.From == script.All {
			n.delayAll(s, c)
			return nil
		}
		return n.eachWay(s, c, c.From, c.To, c.Both, func(from, to sim.Host) error {
			if n.Takes(from, to) == c.Takes {
				return refuse("%v > %v already has that latency", n.endOf(c, from), n.endOf(c, to))
			}
			return nil
		}, func(from, to sim.Host) { n.setLatency(c, from, to) })
	case script.Heal:
		cuts := func(r sim.Rule) bool { return r.Fate == sim.Drop }
		if !slices.ContainsFunc(n.Rules(), cuts) && !n.clientFaults.awaitsAnswer() {
			return refuse("there is no partition or cut link to heal")
		}
		s.given(c)
		clear(n.clientFaults.drops[:])
		n.Remove(cuts)
		n.relink(s)
	}
	return nil
}

func (n *network) setLatency(c script.Latency, from, to sim.Host) {
	n.Remove(func(r sim.Rule) bool { return r.Only(from, to, sim.Pass) })
	if c.Takes != 0 {
		n.Add(sim.Rule{From: from.Bit(), To: to.Bit(), Takes: c.Takes, Name: c.String(), OfSite: namesSite(c)})
	}
}

// delayAll sets the latency of every link between members.
func (n *network) delayAll(s *state, c script.Latency) {
	s.given(c)
	for from := range s.members {
		for to := range s.members {
			if from != to {
				n.setLatency(c, sim.Member(from+1), sim.Member(to+1))
			}
		}
	}
	n.relink(s)
}

// eachWay does something to one or both directions of a link, if the condition allows it for at least one.
func (n *network) eachWay(s *state, c script.Command, a, b script.Name, both bool, may func(from, to sim.Host) error,
	do func(from, to sim.Host)) error {
	ways, err := n.waysBetween(s, a, b, both)
	if err != nil {
		return err
	}
	var why error
	open := ways[:0]
	for _, way := range ways {
		if reason := may(way[0], way[1]); reason != nil {
			why = reason
		} else {
			open = append(open, way)
		}
	}
	if len(open) == 0 {
		return why
	}
	s.given(c)
	for _, way := range open {
		do(way[0], way[1])
	}
	n.relink(s)
	return nil
}

// waysBetween returns the directions from each host of one name to each of another, and with both also those back.
func (n *network) waysBetween(s *state, a, b script.Name, both bool) (ways [][2]sim.Host, err error) {
	senders, err := n.hostsOf(s, a)
	if err != nil {
		return nil, err
	}
	receivers, err := n.hostsOf(s, b)
	if err != nil {
		return nil, err
	}
	for _, from := range senders.List() {
		for _, to := range (receivers &^ from.Bit()).List() {
			ways = append(ways, [2]sim.Host{from, to})
			if both {
				ways = append(ways, [2]sim.Host{to, from})
			}
		}
	}
	switch {
	case senders == 0 || receivers == 0:
		return nil, refuse("there is no link between %s and %s, because one of them has no machines", a, b)
	case ways == nil:
		return nil, refuse("%v has no link to itself", senders.List()[0])
	}
	return ways, nil
}

// split parts the hosts that are named, each in one group, and leaves alone clients that are not. It takes the place of
// the split before it. A machine that is named itself stays in that group, even if its site is in another.
func (n *network) split(s *state, c script.Split) error {
	sides := make([]sim.Set, len(c.Groups))
	var seen sim.Set
	for i, group := range c.Groups {
		for _, name := range group {
			if name.IsSite() {
				continue
			}
			h, err := s.Host(name)
			if err != nil {
				return err
			}
			if seen&h.Bit() != 0 {
				return refuse("%v is on two sides of the partition", h)
			}
			seen |= h.Bit()
			sides[i] |= h.Bit()
		}
	}
	for i, group := range c.Groups {
		for _, name := range group {
			hosts, err := n.hostsOf(s, name)
			if err != nil {
				return err
			}
			sides[i] |= hosts &^ seen
			seen |= hosts
		}
		if sides[i] == 0 {
			return refuse("no machine is left on one side of the partition")
		}
	}
	for i := range s.members {
		h := sim.Member(i + 1)
		if !seen.Has(h) && namesSite(c) {
			return refuse("%v in %s is not on any side. Name every site", h, n.Topology.NameOf(h))
		}
		if !seen.Has(h) {
			return refuse("%v is not on any side. Name every member", h)
		}
	}
	s.given(c)
	n.Remove(func(r sim.Rule) bool { return r.Split })
	for i := range sides {
		n.Add(sim.Rule{From: sides[i], To: seen &^ sides[i], Fate: sim.Drop, Name: c.String(), Split: true,
			OfSite: namesSite(c)})
	}
	n.relink(s)
	return nil
}

// commandMessage carries out a command about a message on its way.
func (n *network) commandMessage(s *state, c script.Command) error {
	switch c := c.(type) {
	case script.Drop:
		return n.toMessage(s, c, c.Message, func(p *journal.Packet, _ sim.Time) { n.drop(s, p, c) })
	case script.Hold:
		return n.toMessage(s, c, c.Message, func(p *journal.Packet, _ sim.Time) { n.hold(s, p) })
	case script.Deliver:
		return n.toMessage(s, c, c.Message, func(p *journal.Packet, _ sim.Time) {
			s.queue.Push(s.now, event{kind: evDeliver, packet: p})
		})
	case script.Delay:
		return n.toMessage(s, c, c.Message, func(p *journal.Packet, due sim.Time) {
			s.queue.Push(max(due, s.now)+c.By, event{kind: evDeliver, packet: p})
		})
	case script.Duplicate:
		if p, _ := n.find(s, c.Message); p != nil && p.Once() {
			return refuse("m%d cannot be duplicated, because its connection delivers it only once", c.Message)
		}
		return n.toMessage(s, c, c.Message, func(p *journal.Packet, due sim.Time) {
			due = max(due, s.now)
			s.queue.Push(due, event{kind: evDeliver, packet: p})
			n.packets++
			twin := *p
			twin.ID = n.packets
			twin.Record = s.journal.Next()
			s.record(journal.Record{Kind: journal.Sent, Where: p.From, Rule: rule.MessageFault, Packet: &twin, Until: due + 1})
			s.queue.Push(due+1, event{kind: evDeliver, packet: &twin})
		})
	}
	return nil
}

// toMessage takes a message off the network, wherever it is, and does something with it.
func (n *network) toMessage(s *state, c script.Command, id uint64, do func(p *journal.Packet, due sim.Time)) error {
	p, due := n.find(s, id)
	if p == nil {
		return missingMessage{refuse("message m%d is not in flight", id)}
	}
	s.given(c)
	n.takeOff(s, func(x *journal.Packet) bool { return x == p })
	do(p, due)
	return nil
}

// drop loses a message that has been taken off the network.
func (n *network) drop(s *state, p *journal.Packet, by script.Command) {
	s.record(journal.Record{Kind: journal.Lost, Rule: rule.MessageFault, Packet: p, Text: by.String()})
	n.dropped(s, p)
}

// dropRaftFrom loses the Raft messages of a member that are in flight or held.
func (n *network) dropRaftFrom(s *state, h sim.Host, by script.Command) {
	for _, flight := range n.inFlight(s) {
		if p := flight.Packet; p.From == h && p.Raft() != nil {
			n.takeOff(s, func(x *journal.Packet) bool { return x == p })
			n.drop(s, p, by)
		}
	}
}
