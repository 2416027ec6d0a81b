package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func accessed(m *moment, c claim.Accessed) error {
	i := slices.IndexFunc(m.Callers(), func(x *client.Client) bool { return x.Host == c.Client })
	if i < 0 {
		return fmt.Errorf("%v sends no requests", c.Client)
	}
	member := m.Members()[c.Member.Number()-1]
	err := fmt.Errorf("no request from %v as %q ended at %v", c.Client, c.User, c.At)
	for _, a := range []client.Access{m.Callers()[i].LastAccess(), m.Callers()[i].LastDenial()} {
		if a.Call == nil || a.At != c.At || cmp.Or(a.User, member.UserOf(a.Credentials)) != c.User {
			continue
		}
		properties := accessProperties(m.World, member, c, a)
		lacking := slices.IndexFunc(c.Properties, func(p claim.AccessProperty) bool { return !properties[p] })
		if lacking < 0 {
			return nil
		}
		err = fmt.Errorf("it is not so that %s (%q) %s", etcd.CallText(a.Call), a.Err, c.Properties[lacking])
	}
	return err
}

func accessProperties(w *world.World, member *etcd.Member, c claim.Accessed,
	a client.Access) map[claim.AccessProperty]bool {
	store, needs := member.Auth(), api.Needs(a.Call)
	isUncovered := slices.ContainsFunc(needs, func(p api.Permission) bool { return !store.Covers(c.User, p) })
	isUnknown := c.User != "" && !store.HasUser(c.User)
	isDenied := strings.Contains(a.Err, "permission denied") || strings.Contains(a.Err, "user name is empty") ||
		strings.Contains(a.Err, "user name not found") && isUnknown
	isOfLease := strings.Contains(fmt.Sprintf("%T", a.Call), "Lease")
	_, isCompaction := a.Call.(api.Compaction)
	handshakes := slices.DeleteFunc(w.Handshakes(), func(h world.Handshake) bool { return h.From != c.Client })

	return map[claim.AccessProperty]bool{
		claim.AccessSucceeded:   a.Err == "",
		claim.AccessDenied:      isDenied,
		claim.AccessBadLogin:    strings.Contains(a.Err, "authentication failed"),
		claim.AccessOtherError:  a.Err != "" && !isDenied,
		claim.AccessUnknownUser: isUnknown,
		claim.AccessCovered:     !isUncovered,
		claim.AccessUncovered:   isUncovered,
		claim.AccessOfLease:     isOfLease,
		claim.AccessOfAdmin:     len(needs) == 0 && !isOfLease,
		claim.AccessCompacts:    isCompaction || slices.Contains(contentsOf(a.Call).texts, "compact_rev_key"),
		claim.AccessNeverSent: a.Err != "" && slices.ContainsFunc(handshakes, func(h world.Handshake) bool {
			return h.Result.Failed != ""
		}),
		claim.AccessCertified: slices.ContainsFunc(handshakes, func(h world.Handshake) bool {
			return h.Result.Client.Chain != nil
		}),
		claim.AccessNeedsSlash: slices.ContainsFunc(needs, func(p api.Permission) bool {
			meant := api.Permission{Type: p.Type, Key: c.Key + "/", End: mvcc.PrefixEnd(c.Key + "/")}
			return p.Key == c.Key && p.End == mvcc.PrefixEnd(c.Key) && store.Covers(c.User, meant)
		}),
		claim.AccessSingleKey: slices.ContainsFunc(store.Granted(c.User), func(p api.Permission) bool {
			return p.Key == c.Key && p.End == ""
		}),
	}
}

// failingHandshakes returns the connections between two hosts that could not be made again.
func failingHandshakes(w *world.World, from, to sim.Host) []world.Handshake {
	return slices.DeleteFunc(w.Handshakes(), func(h world.Handshake) bool {
		return h.From != from || h.To != to || h.Again == nil || h.Again.Failed == ""
	})
}

// hasFlaw looks at the certificates themselves wherever they show the flaw.
func hasFlaw(h *world.Handshake, c claim.TLSFlaw, now int64) bool {
	owner, other := &h.Again.Server, &h.Again.Client
	if c.Owner == h.From {
		owner, other = other, owner
	}
	blames := func(check string) bool {
		return string(h.Again.Failed) == check && h.Again.ClientsFault == (c.Owner == h.From)
	}
	isExpired := func(certificate *world.Certificate) bool { return certificate.NotAfter < now }

	switch c.Flaw {
	case claim.FlawNoTLS:
		return other.TLS && !owner.TLS
	case claim.FlawKey:
		return blames("key")
	case claim.FlawMissing:
		return other.Verifies && owner.Chain == nil
	}
	if owner.Chain == nil {
		return false
	}
	leaf := owner.Chain[0]
	switch c.Flaw {
	case claim.FlawExpired:
		return isExpired(leaf)
	case claim.FlawCAExpired:
		return slices.ContainsFunc(slices.Concat(owner.Chain[1:], other.Trusts), isExpired)
	case claim.FlawName:
		return blames("name")
	case claim.FlawIssuer:
		return blames("issuer")
	case claim.FlawUsage:
		return blames("usage")
	}
	return len(other.AllowedCNs)+len(other.AllowedHosts) > 0 && !slices.Contains(other.AllowedCNs, leaf.Subject.CommonName)
}

func init() {
	register(accessed)
	register(func(m *moment, c claim.WouldReject) error {
		isIt := func(h world.Handshake) bool { return h.Open == c.Open }
		return unless(slices.ContainsFunc(failingHandshakes(m.World, c.From, c.To), isIt), "no such handshake would fail")
	})
	register(func(m *moment, c claim.TLSFlaw) error {
		isIt := func(h world.Handshake) bool { return hasFlaw(&h, c, sim.Epoch+int64(m.Now()/sim.Second)) }
		return unless(slices.ContainsFunc(failingHandshakes(m.World, c.From, c.To), isIt), "%v's flaw is not %q", c.Owner,
			c.Flaw)
	})
	ofProcess[claim.AuthEnabled] = func(s subject) int64 { return bit(s.Auth().Enabled()) }
	ofProcess[claim.AuthRevision] = func(s subject) int64 { return int64(s.Auth().Revision()) }
	ofRun[claim.TLSHandshakes] = func(s subject) int64 { return int64(len(s.w.Handshakes())) }
	ofRun[claim.FailingConnections] = func(s subject) (n int64) {
		for _, h := range s.w.Handshakes() {
			isDialing := !h.From.IsMember() || s.w.Members()[h.From.Number()-1].Up()
			n += bit(isDialing && !h.Open && h.Result.Failed != "" && h.Again != nil && h.Again.Failed != "")
		}
		return n
	}
}
