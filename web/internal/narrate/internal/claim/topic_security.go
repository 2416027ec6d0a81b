package claim

import "github.com/etcdscope/etcdscope/core/sim"

// The quantities of authentication and TLS.
const (
	AuthEnabled        Quantity = "has authentication on"
	AuthRevision       Quantity = "auth revision"
	TLSHandshakes      Quantity = "TLS handshakes"
	FailingConnections Quantity = "connections that have failed their checks, and would again"
)

// Accessed holds if a client's request, which ended at an instant, has every property. Permissions are those that a
// member has now.
type Accessed struct {
	Client, Member sim.Host
	At             sim.Time
	User           string
	Properties     []AccessProperty
	Key            string // for the properties that are about one
}

// AccessProperty is something that is true or false of a request.
type AccessProperty string

// The properties.
const (
	AccessSucceeded   AccessProperty = "succeeded"
	AccessDenied      AccessProperty = "was denied"
	AccessBadLogin    AccessProperty = "failed to log in"
	AccessOtherError  AccessProperty = "failed without being denied"
	AccessNeverSent   AccessProperty = "followed a failed handshake"
	AccessCertified   AccessProperty = "came with a certificate"
	AccessUnknownUser AccessProperty = "is from an unknown user"
	AccessCovered     AccessProperty = "needs only permissions that its user has"
	AccessUncovered   AccessProperty = "needs a permission that its user lacks"
	AccessOfLease     AccessProperty = "is about a lease"
	AccessOfAdmin     AccessProperty = "is neither about keys nor about a lease"
	AccessCompacts    AccessProperty = "is part of a compaction"
	AccessNeedsSlash  AccessProperty = "is for the prefix Key, which would be allowed with a slash"
	AccessSingleKey   AccessProperty = "is from a user with a permission on only Key"
)

// WouldReject holds if a new TLS handshake between two hosts would fail. Open says whether the old connection exists.
type WouldReject struct {
	From, To sim.Host
	Open     bool
}

// TLSFlaw holds if that handshake would fail because of a flaw at one end.
type TLSFlaw struct {
	From, To sim.Host
	Owner    sim.Host
	Flaw     string
}

// The flaws.
const (
	FlawNoTLS      = "no TLS"
	FlawKey        = "unusable files"
	FlawMissing    = "no certificate"
	FlawExpired    = "expired"
	FlawCAExpired  = "expired CA"
	FlawName       = "wrong name"
	FlawIssuer     = "unknown CA"
	FlawUsage      = "wrong usage"
	FlawNotAllowed = "name not allowed"
)

func (Accessed) isClaim()    {}
func (WouldReject) isClaim() {}
func (TLSFlaw) isClaim()     {}
