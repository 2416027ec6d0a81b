package view

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	leasesMost    = 40
	leaseKeysMost = 5
	grantsMost    = 8
)

// Leases shows the leases as the selected member sees them, else the leader.
func Leases(run *run.Run, lens Lens) *wire.Leases {
	w, v := run.World(), &wire.Leases{}
	m, h := storeOf(w, lens.Select)
	if m == nil {
		return v
	}
	v.Member, v.Counts = h.String(), m.Lessor().Primary()
	for one := range m.Lessor().All(math.MinInt64) {
		if len(v.Rows) == leasesMost {
			v.More = m.Lessor().Len() - leasesMost
			break
		}
		v.Rows = append(v.Rows, leaseOf(w, m, one))
	}
	return v
}

func leaseOf(w *world.World, m *etcd.Member, one lease.Lease) wire.Lease {
	v := wire.Lease{ID: leaseID(one.ID), TTL: one.TTL,
		Select: wire.Selection{Of: wire.SelectLease, Number: int64(one.ID)}}
	if !one.Forever {
		v.Left = int64(one.Expiry - w.Now())
	}
	v.Keys = m.Lessor().Keys(one.ID)
	if n := len(v.Keys); n > leaseKeysMost {
		v.Keys = append(v.Keys[:leaseKeysMost:leaseKeysMost], tr.T("%d more", n-leaseKeysMost))
	}
	return v
}

func leaseID(id lease.ID) string { return strconv.FormatInt(int64(id), 16) }

// grants names leases that keys can be written with, as the member sees them that is furthest.
func grants(w *world.World) (list []string) {
	m, _ := storeOf(w, wire.Selection{})
	if m == nil || m.Lessor().Len() == 0 {
		return nil
	}
	for one := range m.Lessor().All(math.MinInt64) {
		if len(list) == grantsMost {
			break
		}
		list = append(list, leaseID(one.ID))
	}
	return list
}

func whyLease(w *world.World, id lease.ID) *wire.Why {
	text := leaseID(id)
	c := &wire.Why{Title: tr.T("Lease %s", text), At: -1}
	addText(c, why.Lease(w, id))
	found, ttl := false, int64(0)
	for i, m := range w.Members() {
		if !m.Up() {
			continue
		}
		one, has := m.Lessor().Lookup(id)
		if name := sim.Member(i + 1).String(); !has {
			addFact(c, name, tr.T("no such lease"))
		} else {
			found, ttl = true, one.TTL
			leaseFacts(c, w, name, m, one)
		}
	}
	if found {
		addFact(c, "TTL", fmt.Sprintf("%d s", ttl))
		c.Actions = []wire.Button{
			{Label: tr.T("Renew once"), Command: "lease keep-alive " + text + " --once"},
			{Label: tr.T("Check time left"), Command: "lease timetolive " + text + " --keys"},
			{Label: tr.T("Revoke"), Command: "lease revoke " + text},
		}
	}
	return c
}

// leaseFacts adds to a lease's card how one member sees it.
func leaseFacts(c *wire.Why, w *world.World, name string, m *etcd.Member, one lease.Lease) {
	left := one.Expiry - w.Now()
	cite(c, rule.LeaseExpiresAtLeader)
	switch {
	case one.Forever:
		addFact(c, name, tr.T("no countdown"))
		return
	case left < 0:
		addFact(c, name, tr.T("expired %s ago", tr.Span(-left)))
		cite(c, rule.LeaseRevokeRetried, rule.RenewalWaitsForRevoke)
	default:
		addFact(c, name, tr.T("%s left", tr.Span(left)))
		cite(c, rule.LeaseExtendedByNewLeader)
	}
	if keys := m.Lessor().Keys(one.ID); len(keys) > 0 {
		addFact(c, tr.T("keys"), strings.Join(keys[:min(len(keys), leaseKeysMost)], ", "))
	}
}
