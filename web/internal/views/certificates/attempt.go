package certificates

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// The values of world.TLSResult.Failed.
const (
	checkScheme    = "scheme"
	checkKey       = "key"
	checkPresented = "presented"
	checkDates     = "dates"
	checkName      = "name"
	checkIssuer    = "issuer"
	checkUsage     = "usage"
	checkAllowed   = "allowed"
)

// attempt is a handshake with what the view makes of it.
type attempt struct {
	world.Handshake
	state State
	shown *world.TLSResult // the one that was made, or for a connection at risk, the one that would fail
	when  int64            // the time of shown, in Unix seconds

	oneWay bool // it has failed, but the two members are connected in the other direction
	offMap bool // a client has dialed a peer port, so a line to the server certificate would be wrong
}

func unix(t sim.Time) int64 { return sim.Epoch + int64(t/sim.Second) }

func newAttempt(w *world.World, h world.Handshake) attempt {
	a := attempt{Handshake: h, shown: h.Result, when: unix(h.At)}
	serverFile, _ := w.MemberCertificate(h.To, false)
	peerFile, _ := w.MemberCertificate(h.To, true)
	presentedPeers := h.Result.Server.TLS && h.Result.Server.CertFile == peerFile && peerFile != serverFile
	a.offMap = h.From.IsClient() && presentedPeers

	failed := h.Result.Failed != ""
	wouldFail := h.Again != nil && h.Again.Failed != ""
	switch {
	case h.Open && wouldFail:
		a.state = AtRisk
		a.shown = h.Again
		a.when = unix(w.Now())
	case h.Open:
		a.state = Open
	case !failed && h.From.IsClient():
		a.state = Succeeded
	case !failed, h.Again == nil, h.From.IsMember() && !w.Members()[h.From.Number()-1].Up():
		a.state = Closed
	case wouldFail:
		a.state = Failed
		a.oneWay = h.From.IsMember() && !w.SeparatedByTLS(h.From, h.To)
	default:
		a.state = Mended
	}
	return a
}

func (a attempt) connection() Connection {
	return Connection{From: a.From.String(), To: a.To.String(), IsPeer: a.From.IsMember(), State: a.state}
}

// byAttention orders attempts by state, and then favors what was typed last. Other programs retry, so their times
// would flicker.
func byAttention(a, b attempt) int {
	typedAt := func(a attempt) sim.Time {
		if a.From.IsClient() {
			return a.At
		}
		return 0
	}
	return cmp.Or(cmp.Compare(a.state, b.state), cmp.Compare(typedAt(a), typedAt(b)))
}

func (a attempt) caller() string {
	if a.From.IsClient() {
		return a.Program
	}
	return a.From.String()
}

// sentence says how the connection is doing, and why.
func (a attempt) sentence() string {
	from, to := a.caller(), a.To.String()
	switch a.state {
	case Open:
		return tr.T("%s is connected to %s.", from, to)
	case Succeeded:
		return tr.T("%s connected to %s, and has finished.", from, to)
	case AtRisk:
		return tr.T("%s is still connected to %s, but would fail to reconnect: %s.", from, to, a.reason())
	case Failed:
		return tr.T("%s cannot connect to %s: %s.", from, to, a.reason())
	case Mended:
		return tr.T("%s failed to connect to %s, but would succeed now.", from, to)
	default:
		return tr.T("%s is not connected to %s. This was its last handshake.", from, to)
	}
}

// reason words the check that fails.
func (a attempt) reason() string {
	r := a.shown
	owner, checker := a.To.String(), a.caller()
	end, host := r.Server, r.Host
	if r.ClientsFault || !r.Client.TLS {
		owner, checker = checker, owner
		end, host = r.Client, r.Source
	}

	switch r.Failed {
	case checkScheme:
		return tr.T("%s uses TLS, and %s does not", checker, owner)
	case checkKey:
		return tr.T("%s cannot load its certificate and key", owner)
	case checkPresented:
		return tr.T("%s has no client certificate", owner)
	case checkDates:
		if a.when > end.Chain[0].NotAfter {
			return tr.T("%s's certificate has expired", owner)
		}
		return tr.T("the CA of %s's certificate has expired", owner)
	case checkName:
		return tr.T("%s's certificate does not list %s in its subjectAltName",
			owner, cmp.Or(quoted(host), tr.T("its own address")))
	case checkIssuer:
		return tr.T("%s does not trust the CA of %s's certificate", checker, owner)
	case checkUsage:
		if r.ClientsFault {
			return tr.T("%s's certificate is not for clients (clientAuth)", owner)
		}
		return tr.T("%s's certificate is not for servers (serverAuth)", owner)
	default:
		return tr.T("%s does not allow the name in %s's certificate", checker, owner)
	}
}
