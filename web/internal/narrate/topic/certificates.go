package topic

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// NoHandshakes is for a run in which nothing has tried to connect over TLS.
func NoHandshakes() say.Line {
	return say.That(claim.Is(0, claim.TLSHandshakes, 0), "Nothing has connected over TLS yet.").Plain()
}

// NoRejections is for a run in which no connection keeps failing.
func NoRejections() say.Line {
	return say.That(claim.Is(0, claim.FailingConnections, 0), "No connection is failing its checks.").Plain()
}

// Rejection is a connection whose TLS handshake would fail now.
type Rejection struct {
	From, To sim.Host
	Program  string // at From
	IsOpen   bool   // the connection was made earlier, and still exists

	Check        string // a value of world.TLSResult.Failed
	ClientsFault bool
	CAExpired    bool   // if the check of the dates fails
	Address      string // that the certificate lacks, if the check of the name fails
}

// RejectionOf describes a handshake whose Again has failed.
func RejectionOf(h *world.Handshake, now sim.Time) Rejection {
	result := h.Again
	r := Rejection{From: h.From, To: h.To, Program: h.Program, IsOpen: h.Open, Check: string(result.Failed),
		ClientsFault: result.ClientsFault || !result.Client.TLS, Address: result.Host}
	end := &result.Server
	if r.ClientsFault {
		end, r.Address = &result.Client, result.Source
	}
	r.CAExpired = len(end.Chain) > 0 && sim.Epoch+int64(now/sim.Second) <= end.Chain[0].NotAfter
	return r
}

// name calls a client by its program, because that is what has the certificate.
func (r *Rejection) name(h sim.Host) any {
	if h.IsClient() {
		return r.Program
	}
	return h
}

// Line says that the handshake fails, and why.
func (r *Rejection) Line() say.Line {
	rejects := claim.WouldReject{From: r.From, To: r.To, Open: r.IsOpen}
	if !r.IsOpen {
		return say.That(rejects, "%s cannot connect to %s: %s.", r.name(r.From), r.To, r.reason()).Bad()
	}
	return say.That(rejects, "%s is still connected to %s, but would fail to reconnect: %s.", r.name(r.From), r.To,
		r.reason()).Warn().With(say.That(rejects, "It works until either end restarts or the connection drops."))
}

// reason is a clause about the check that fails.
func (r *Rejection) reason() say.Sentence {
	const maxAddress = 120
	faulty, other := r.To, r.From
	if r.ClientsFault {
		faulty, other = other, faulty
	}
	owner, checker := r.name(faulty), r.name(other)
	has := func(flaw string) claim.Claim { return claim.TLSFlaw{From: r.From, To: r.To, Owner: faulty, Flaw: flaw} }

	switch r.Check {
	case "scheme":
		return say.That(has(claim.FlawNoTLS), "%s uses TLS, and %s does not", checker, owner)
	case "key":
		return say.That(has(claim.FlawKey), "%s cannot load its certificate and key", owner)
	case "presented":
		return say.That(has(claim.FlawMissing), "%s has no client certificate", owner)
	case "dates":
		if r.CAExpired {
			return say.That(has(claim.FlawCAExpired), "the CA of %s's certificate has expired", owner)
		}
		return say.That(has(claim.FlawExpired), "%s's certificate has expired", owner)
	case "name":
		address := cmp.Or(membernames.Verbatim(tr.Clip(r.Address, maxAddress)), tr.T("its own address"))
		return say.That(has(claim.FlawName), "%s's certificate does not list %s in its subjectAltName", owner, address)
	case "issuer":
		return say.That(has(claim.FlawIssuer), "%s does not trust the CA of %s's certificate", checker, owner)
	case "usage":
		if r.ClientsFault {
			return say.That(has(claim.FlawUsage), "%s's certificate is not for clients (clientAuth)", owner)
		}
		return say.That(has(claim.FlawUsage), "%s's certificate is not for servers (serverAuth)", owner)
	}
	return say.That(has(claim.FlawNotAllowed), "%s does not allow the name in %s's certificate", checker, owner)
}

// Mended is for a connection that has failed its checks, and would pass them now. The caller is from, or its program.
func Mended(caller string, from, to sim.Host) say.Sentence {
	passes := claim.Not{Claim: claim.WouldReject{From: from, To: to}}
	return say.That(passes, "%s failed to connect to %s, but would succeed now.", caller, to)
}
