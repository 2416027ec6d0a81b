// Package handshake decides whether a connection to a member gets through TLS 1.3, and words each side's error.
//
// The client checks the server's certificate first. Only if it accepts that one does it present its own, so the first
// failure hides any later one. The side that finds the fault has the details, and the other gets only an alert. With an
// expired server certificate, for example:
//
//	client: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: …
//	server: remote error: tls: bad certificate
//
// test/hosts compares the outcomes with real etcd, etcdctl and curl.
package handshake

import (
	"cmp"
	"strconv"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

// Check is something that a handshake requires.
type Check string

// The checks.
const (
	Scheme    Check = "scheme"    // both ends use TLS, or neither does
	KeyPair   Check = "key"       // the files can be read, and the key belongs to the certificate
	Presented Check = "presented" // the client has a certificate
	Dates     Check = "dates"     // of the certificate and of its CAs
	Name      Check = "name"      // it lists the dialed host, or the address that a peer connects from
	Issuer    Check = "issuer"    // it comes from a trusted CA
	Usage     Check = "usage"     // it may be used by a server, or by a client
	Allowed   Check = "allowed"   // --peer-cert-allowed-cn and the like
)

// Protocol is the kind of client, which decides the wording of its errors.
type Protocol uint8

// The protocols.
const (
	GRPC Protocol = iota // etcdctl and the API server
	HTTP                 // another member, or the kubelet
	Curl
)

// Party is a process that takes part in a handshake.
type Party struct {
	Config *Config
	Files  Files
	TLS    bool // it uses TLS on this connection
}

// Attempt is a connection that is being made.
type Attempt struct {
	Client, Server Party
	Protocol       Protocol
	Host, Port     string   // as dialed
	Source         string   // the client's IP address, or "" if its machine has only names
	SourceNames    []string // the names that resolve to that address
	Now            int64    // in Unix seconds
}

// End is what one side has brought to a handshake.
type End struct {
	TLS              bool
	CertFile, CAFile string
	Chain            []*pki.Certificate // its certificate, and then any intermediates; nil if it has none
	Trusts           []*pki.Certificate
	AllowedCNs       []string
	AllowedHosts     []string
	Verifies         bool   // it checks the other side's certificate
	Error            string // what it prints or logs; "" if nothing

	loadError error
}

// Result is the outcome of an Attempt. It never changes.
type Result struct {
	Client, Server End
	Host, Source   string
	Failed         Check // "" if the connection is made
	ClientsFault   bool  // the check that failed is about the client's certificate, not the server's
	CurlExit       int
}

// fault is a check that has failed, with the error of the side that noticed and the alert that it sends.
type fault struct {
	check Check
	text  string
	alert alert
}

// alert is a TLS alert as Go prints it.
type alert string

const (
	badCertificate      alert = "bad certificate"
	expiredCertificate  alert = "expired certificate"
	unknownAuthority    alert = "unknown certificate authority"
	certificateRequired alert = "certificate required"
	internalError       alert = "internal error"
)

// received returns the other side's error. Without an alert, the connection simply closes.
func (a alert) received() string {
	if a == "" {
		return "EOF"
	}
	return "remote error: tls: " + string(a)
}

// NotTLS is the error of a side that expects TLS and receives something else.
const NotTLS = "tls: first record does not look like a TLS handshake"

func (p Party) end(certFile, keyFile string, verifies bool) End {
	if !p.TLS {
		return End{}
	}
	e := End{TLS: true, CertFile: certFile, CAFile: p.Config.CA, Trusts: p.Config.roots, Verifies: verifies,
		AllowedCNs: p.Config.AllowedCNs, AllowedHosts: p.Config.AllowedHosts}
	if certFile != "" {
		e.Chain, e.loadError = loadPair(p.Files, certFile, keyFile)
	}
	return e
}

// Run makes the handshake.
func (a *Attempt) Run() *Result {
	client, server := a.Client.Config, a.Server.Config
	r := &Result{
		Host:   a.Host,
		Source: cmp.Or(a.Source, cmp.Or(a.SourceNames...)),
		Client: a.Client.end(cmp.Or(client.ClientCert, client.Cert), cmp.Or(client.ClientKey, client.Key),
			!client.SkipVerify),
		// A trusted CA is enough to make etcd require certificates, even without --client-cert-auth.
		Server: a.Server.end(server.Cert, server.Key, server.ClientAuth || server.CA != ""),
	}

	switch {
	case !a.Client.TLS && !a.Server.TLS:
	case !a.Client.TLS:
		a.serverRejects(r, &fault{check: Scheme, text: NotTLS})
	case !a.Server.TLS && a.Protocol == HTTP: // The peer port answers with an HTTP error.
		r.Failed = Scheme
		r.Client.Error = NotTLS
	case !a.Server.TLS:
		a.serverRejects(r, &fault{check: Scheme})
	default:
		a.exchange(r)
	}
	if server.Automatic { // etcd loses its logging hook when it generates a certificate.
		r.Server.Error = ""
	}
	return r
}

// exchange lets each side check the other's certificate.
func (a *Attempt) exchange(r *Result) {
	if err := r.Server.loadError; err != nil {
		a.serverRejects(r, &fault{check: KeyPair, text: err.Error(), alert: internalError})
		return
	}
	if a.Protocol == Curl {
		a.curlChecksServer(r)
	} else if f := a.checkServer(r); f != nil {
		a.clientRejects(r, f, badCertificate.received())
	}
	if r.Failed != "" || !r.Server.Verifies {
		return
	}

	if err := r.Client.loadError; err != nil {
		r.ClientsFault = true
		a.clientRejects(r, &fault{check: KeyPair, text: err.Error()}, "")
	} else if f := a.checkClient(r); f != nil {
		r.ClientsFault = true
		a.serverRejects(r, f)
	}
}

func (a *Attempt) checkServer(r *Result) *fault {
	if !r.Client.Verifies {
		return a.Client.Config.allows(nil)
	}
	f := verify(r.Server.Chain, r.Client.Trusts, a.Host, pki.ServerAuth, a.Now)
	return cmp.Or(f, a.Client.Config.allows(r.Server.Chain[0]))
}

func (a *Attempt) checkClient(r *Result) *fault {
	if r.Client.Chain == nil {
		return &fault{Presented, "tls: client didn't provide a certificate", certificateRequired}
	}
	leaf := r.Client.Chain[0]
	f := verify(r.Client.Chain, r.Server.Trusts, "", pki.ClientAuth, a.Now)
	return cmp.Or(f, a.Server.Config.allows(leaf), a.checkSource(leaf))
}

// What gRPC was doing when a connection failed.
const (
	duringHandshake = "transport: authentication handshake failed: "
	afterHandshake  = "error reading server preface: "
)

// GRPCError begins every error of a gRPC client.
const GRPCError = "connection error: desc = "

func (a *Attempt) clientError(stage, text string) string {
	if a.Protocol == GRPC {
		return GRPCError + strconv.Quote(stage+text)
	}
	return text
}

func (a *Attempt) clientRejects(r *Result, f *fault, logged string) {
	r.Failed = f.check
	r.Client.Error = a.clientError(duringHandshake, f.text)
	r.Server.Error = logged
}

// serverRejects ends the connection from the server's side. A client has finished its handshake before the server has
// seen its certificate, so it learns of that rejection only when it first reads.
func (a *Attempt) serverRejects(r *Result, f *fault) {
	r.Failed = f.check
	r.Server.Error = f.text
	switch {
	case a.Protocol == Curl:
		r.CurlExit, r.Client.Error = a.curlReceives(f.alert)
	case r.ClientsFault || !a.Client.TLS:
		r.Client.Error = a.clientError(afterHandshake, f.alert.received())
	default:
		r.Client.Error = a.clientError(duringHandshake, f.alert.received())
	}
}

// Verified returns the client's certificate if the server has verified it, or else nil. etcd's own checks come after
// that, and may still have failed.
func (r *Result) Verified() *pki.Certificate {
	passed := r.Failed == "" || r.ClientsFault && (r.Failed == Name || r.Failed == Allowed)
	if !passed || !r.Server.Verifies {
		return nil
	}
	return r.Client.Chain[0]
}
