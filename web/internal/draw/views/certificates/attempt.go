package certificates

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Some values of world.TLSResult.Failed.
const (
	checkScheme  = "scheme"
	checkKey     = "key"
	checkDates   = "dates"
	checkName    = "name"
	checkIssuer  = "issuer"
	checkUsage   = "usage"
	checkAllowed = "allowed"
)

// attempt is a handshake with what the view makes of it.
type attempt struct {
	world.Handshake
	state State
	shown *world.TLSResult // the one that was made, or the one that would fail now if that differs
	when  int64            // the time of shown, in Unix seconds

	rejection topic.Rejection // if a new handshake would fail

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
	if wouldFail {
		a.rejection = topic.RejectionOf(&h, w.Now())
	}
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
		hasNewFlaw := h.Again.Failed != h.Result.Failed || h.Again.ClientsFault != h.Result.ClientsFault
		if hasNewFlaw {
			a.shown = h.Again
			a.when = unix(w.Now())
		}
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
	case AtRisk, Failed:
		return a.rejection.Line().Text.String()
	case Mended:
		return topic.Mended(from, a.From, a.To).String()
	default:
		return tr.T("%s is not connected to %s. This was its last handshake.", from, to)
	}
}
