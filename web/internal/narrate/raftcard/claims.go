package raftcard

import (
	"cmp"
	"fmt"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// claims builds the claims about one step.
type claims struct{ step claim.CardStep }

func sent(what claim.Quantity) claim.CardValue {
	return claim.CardValue{Of: claim.CardSent, What: what}
}
func before(what claim.Quantity) claim.CardValue {
	return claim.CardValue{Of: claim.CardBefore, What: what}
}
func after(what claim.Quantity) claim.CardValue {
	return claim.CardValue{Of: claim.CardAfter, What: what}
}

func reply(kind raft.MessageType, what claim.Quantity) claim.CardValue {
	return claim.CardValue{Of: claim.CardReply, Reply: kind, What: what}
}

func number(n int64) claim.CardValue { return claim.CardValue{Plus: n} }

func at(v claim.CardValue, index raft.Index) claim.CardValue {
	v.At = int64(index)
	return v
}

func of(v claim.CardValue, peer sim.Host) claim.CardValue {
	v.Host = peer
	return v
}

func (c claims) compares(left claim.CardValue, signs string, right claim.CardValue) claim.Claim {
	return claim.CardCompares{Step: c.step, Left: left, Signs: signs, Right: right}
}

func (c claims) is(v claim.CardValue, n int64) claim.Claim { return c.compares(v, "=", number(n)) }

func (c claims) names(v claim.CardValue, h sim.Host) claim.Claim {
	return c.compares(v, "=", claim.CardValue{Host: h})
}

func (c claims) isA(kind raft.MessageType) claim.Claim {
	return c.is(sent(claim.CardType), int64(kind))
}
func (c claims) rejects() claim.Claim           { return c.is(sent(claim.CardRejects), 1) }
func (c claims) accepts() claim.Claim           { return c.is(sent(claim.CardRejects), 0) }
func (c claims) was(role raft.Role) claim.Claim { return c.is(before(claim.Role), int64(role)) }

func (c claims) becomes(role raft.Role, term raft.Term) claim.Claim {
	return claim.All{c.is(after(claim.Role), int64(role)), c.is(after(claim.Term), int64(term))}
}

func (c claims) keeps(quantities ...claim.Quantity) (all claim.All) {
	for _, what := range quantities {
		all = append(all, c.compares(before(what), "=", after(what)))
	}
	return all
}

func (c claims) keepsLog() claim.Claim { return c.keeps(claim.LastIndex, claim.CardLastTerm) }

// keepsState leaves out what the receiver sends, because it may still tell the sender about a later term.
func (c claims) keepsState() claim.Claim {
	return claim.All{c.keepsLog(), c.keeps(claim.Term, claim.Vote, claim.Role, claim.Commit)}
}

func (c claims) ignores() claim.Claim { return claim.All{c.keepsState(), c.keeps(claim.CardQueued)} }

// changesFrom claims that an entry is the first in which the receiver's old and new logs differ.
func (c claims) changesFrom(first raft.Index) claim.Claim {
	was, is := before(claim.EntryTerm), after(claim.EntryTerm)
	return claim.All{c.compares(at(was, first), "<>", at(is, first)), c.compares(at(was, first-1), "=", at(is, first-1))}
}

// relation writes how two numbers compare, such as "4 < 6", and claims that they are two values of the step.
func relation[T ~uint64](c claims, left claim.CardValue, a T, right claim.CardValue, b T) (claim.Claim, string) {
	text := fmt.Sprintf("%d\u00a0%c\u00a0%d", a, "<=>"[cmp.Compare(a, b)+1], b)
	return claim.CardPrints{Step: c.step, Left: left, Right: right, Text: text}, text
}

// Span is a range of indexes, which reads as "4" or "4–6".
type Span struct{ First, Last raft.Index }

func (s Span) String() string {
	if s.First == s.Last {
		return fmt.Sprint(s.First)
	}
	return fmt.Sprintf("%d–%d", s.First, s.Last)
}
