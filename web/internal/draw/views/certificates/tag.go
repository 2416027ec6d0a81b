package certificates

import (
	"path"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Tag is a certificate in the map.
type Tag struct {
	File    string // without its directory; "" if there is none
	Note    string // what is wrong with it, or else how long it lasts
	Faulty  bool
	Expired bool
}

// faultNotes say what is wrong with a certificate that fails a check.
var faultNotes = map[string]string{checkKey: tr.Mark("unusable key"), checkName: tr.Mark("wrong name"),
	checkIssuer: tr.Mark("not trusted"), checkUsage: tr.Mark("wrong usage"), checkAllowed: tr.Mark("not allowed"),
	checkDates: tr.Mark("CA expired")}

// quoted prepares a text from the user's files for drawing.
func quoted(text string) string {
	const lengthMost = 120
	return membernames.Verbatim(tr.Clip(text, lengthMost))
}

func newTag(file string, c *world.Certificate, now int64) Tag {
	if file == "" {
		return Tag{Note: tr.T("no TLS")}
	}
	t := Tag{File: quoted(path.Base(file)), Faulty: true}
	switch {
	case c == nil:
		t.Note = tr.T("unreadable")
	case now > c.NotAfter:
		t.Note = tr.T("expired")
		t.Expired = true
	default:
		t.Note = timeLeft(c.NotAfter - now)
		t.Faulty = false
	}
	return t
}

func timeLeft(seconds int64) string {
	const minute, hour, day = 60, 60 * 60, 24 * 60 * 60
	switch {
	case seconds >= 2*day:
		return tr.T("%d days left", (seconds+day/2)/day)
	case seconds >= 2*hour:
		return tr.T("%d h left", seconds/hour)
	case seconds >= 2*minute:
		return tr.T("%d min left", seconds/minute)
	}
	return tr.T("%d s left", seconds)
}

func (t *Tag) blame(a attempt) {
	if note := faultNotes[string(a.shown.Failed)]; note != "" && !t.Faulty {
		t.Note = tr.Lookup(note)
	}
	t.Faulty = true
}

// isCallersMistake reports whether a client's flags are a likelier cause of a failure than the member's certificate.
func (a attempt) isCallersMistake() bool {
	r := a.shown
	return r.ClientsFault || !r.Client.TLS || a.From.IsClient() && r.Failed == checkIssuer
}

// memberTag describes the file that is on a member's disk now, which its open connections may not have used.
func memberTag(w *world.World, h sim.Host, peer bool, list []attempt) Tag {
	file, c := w.MemberCertificate(h, peer)
	t := newTag(file, c, unix(w.Now()))
	switch {
	case file != "":
	case !w.Members()[h.Number()-1].Up():
		t.Note = tr.T("down")
	case peer:
		t.Note = tr.T("peers: http")
	default:
		t.Note = tr.T("clients: http")
	}
	for _, a := range list {
		culprit := a.To
		if a.isCallersMistake() {
			culprit = a.From
		}
		if a.state >= AtRisk && culprit == h && a.From.IsMember() == peer {
			t.blame(a)
		}
	}
	return t
}

func callerTag(w *world.World, a attempt) Tag {
	end := a.Result.Client
	if a.Again != nil {
		end = a.Again.Client
	}
	t := newTag(end.CertFile, leafOf(end), unix(w.Now()))
	if end.TLS && end.CertFile == "" {
		t.Note = tr.T("no certificate")
	}
	if a.state < AtRisk || !a.isCallersMistake() {
		return t
	}
	t.blame(a)
	if a.shown.Failed == checkIssuer && !a.shown.ClientsFault {
		t.File = "" // Its own certificate is not at fault.
		t.Note = tr.T("lacks the CA")
	}
	return t
}

func leafOf(end world.TLSEnd) *world.Certificate {
	if len(end.Chain) == 0 {
		return nil
	}
	return end.Chain[0]
}
