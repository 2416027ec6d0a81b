package topic

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Authentication says whether a member checks permissions.
func Authentication(member sim.Host, isEnabled bool, revision uint64) say.Sentence {
	if !isEnabled {
		return say.That(claim.Lacks(member, claim.AuthEnabled),
			"Authentication is off, so these permissions do not apply yet.")
	}
	return say.That(claim.All{claim.Has(member, claim.AuthEnabled), claim.Is(member, claim.AuthRevision, revision)},
		"Authentication is on, at auth revision %d.", revision)
}

// Ruling is how a request compares with the permissions as they are now.
type Ruling uint8

// The rulings.
const (
	Unremarkable Ruling = iota
	BadLogin
	BadHandshake
	OtherFailure
	Unchecked // authentication is off
	SinceRevoked
	Allowed
	Anonymous
	UnknownUser
	LacksPermission
	LacksLeaseKeys
	LacksRoot
	SinceGranted
)

// Access is a request that has ended, with the ruling on it.
type Access struct {
	Client, Member sim.Host
	At             sim.Time
	User           string
	Ruling         Ruling
	Failed         bool

	// At most one of these explains a denial.
	Compacts     bool   // it is a step of an API server's compaction
	WhyAnonymous string // from readings.WhyAnonymous
	Prefix       string // that it asked for, and would have been allowed with a slash
	SingleKey    string // of a permission that looks as if it was meant for a prefix
}

func (a *Access) is(properties ...claim.AccessProperty) claim.Accessed {
	return claim.Accessed{Client: a.Client, Member: a.Member, At: a.At, User: a.User, Properties: properties,
		Key: cmp.Or(a.Prefix, a.SingleKey)}
}

func verbatim(text string) string { return membernames.Verbatim(readings.Key(text)) }

// Line gives the ruling, and the likely mistake behind a denial. It says nothing about an unremarkable request.
func (a *Access) Line() say.Line {
	if a.Failed {
		return a.ruling().Bad().With(a.advice())
	}
	return a.ruling().Plain()
}

func (a *Access) ruling() say.Sentence {
	switch a.Ruling {
	case BadLogin:
		return say.That(a.is(claim.AccessBadLogin), "The login failed: there is no such user, or the password is wrong.")
	case BadHandshake:
		return say.That(a.is(claim.AccessNeverSent), "The TLS handshake failed, so etcd never saw the request.")
	case OtherFailure:
		return say.That(a.is(claim.AccessOtherError), "The request failed, but not for lack of a permission.")
	case Unchecked:
		return say.That(claim.Lacks(a.Member, claim.AuthEnabled),
			"Authentication is off, so any client can read and write every key.")
	case SinceRevoked:
		return say.That(a.is(claim.AccessSucceeded, claim.AccessUncovered),
			"The request succeeded earlier, but would be denied now.")
	case Allowed:
		return say.That(a.is(claim.AccessSucceeded, claim.AccessCovered),
			"Allowed: %s has permission for every key in the request.", verbatim(a.User))
	case Anonymous:
		anonymous := a.is(claim.AccessDenied)
		anonymous.User = ""
		return say.That(anonymous, "Denied: the request names no user.")
	case UnknownUser:
		return say.That(a.is(claim.AccessDenied, claim.AccessUnknownUser), "Denied: there is no user named %s.",
			verbatim(a.User))
	case LacksPermission:
		return say.That(a.is(claim.AccessDenied, claim.AccessUncovered),
			"Denied: the request reaches keys for which %s lacks permission.", verbatim(a.User))
	case LacksLeaseKeys:
		return say.That(a.is(claim.AccessDenied, claim.AccessOfLease),
			"Denied: %s needs permission for every key that is attached to the lease.", verbatim(a.User))
	case LacksRoot:
		return say.That(a.is(claim.AccessDenied, claim.AccessOfAdmin), "Denied: this request needs the root role.")
	case SinceGranted:
		return say.That(a.is(claim.AccessDenied, claim.AccessCovered), "Denied, although %s now has permission for "+
			"these keys. Either that came later, or the request's lease has other keys.", verbatim(a.User))
	}
	return say.Sentence{}
}

func (a *Access) advice() say.Sentence {
	switch {
	case a.Compacts:
		return say.That(a.is(claim.AccessDenied, claim.AccessCompacts),
			"Compaction needs the root role. Without it, the database grows until it reaches its quota.")
	case a.Ruling == BadHandshake:
		return say.That(a.is(claim.AccessNeverSent), "The Certificates view shows which check failed.")
	case a.Prefix != "":
		return say.That(a.is(claim.AccessNeedsSlash),
			"The prefix %[1]s also matches keys such as %[1]s2. Ask for %[1]s/ instead.", verbatim(a.Prefix))
	case a.SingleKey != "":
		return say.That(a.is(claim.AccessSingleKey),
			"The permission on %s covers only that one key. There are no wildcards, so grant it with --prefix.",
			verbatim(a.SingleKey))
	}
	return say.Quote(a.is(claim.AccessCertified), a.WhyAnonymous)
}
