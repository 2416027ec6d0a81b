package handshake

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// curl uses OpenSSL, which makes the same checks as Go in another order, and in other words.

// curl's exit codes.
const (
	curlHandshake  = 35
	curlEmptyReply = 52
	curlReceive    = 56
	curlOwnCert    = 58
	curlServerCert = 60
	curlCAFile     = 77
)

// LoadForCurl is Load with curl's errors, and their exit codes.
func (c *Config) LoadForCurl(read Files) (exit int, err error) {
	if c.Cert != "" {
		c.Key = cmp.Or(c.Key, c.Cert)
		if err := c.checkForCurl(read); err != nil {
			return curlOwnCert, err
		}
	}
	if c.CA == "" || c.SkipVerify {
		return 0, nil
	}

	text, _ := read(c.CA) // curl has the same error for a missing file as for an empty one.
	c.roots, err = pki.ParseCertificates(text)
	if err != nil {
		return curlCAFile, unreadable(err, c.CA, "error setting certificate file: "+c.CA)
	}
	return 0, nil
}

func (c *Config) checkForCurl(read Files) error {
	chain, err := loadPair(read, c.Cert, c.Key)
	if _, refused := errors.AsType[*unsupported.Error](err); err == nil || refused {
		return err
	}
	if chain != nil {
		return errors.New("unable to set private key file: '" + c.Key + "' type PEM")
	}

	why := "0480006C:PEM routines::no start line"
	if _, err := read(c.Cert); err != nil {
		why = "80000002:system library::No such file or directory"
	}
	return errors.New("could not load PEM client certificate from " + c.Cert + ", OpenSSL error error:" + why +
		", (no key found, wrong pass phrase, or wrong file format?)")
}

func (a *Attempt) curlChecksServer(r *Result) {
	if !r.Client.Verifies {
		return
	}
	leaf := r.Server.Chain[0]
	namedByCN := !hasAltNames(leaf) && matches(leaf.Subject.CommonName, a.Host)

	switch check, problem := a.opensslProblem(r); {
	case problem != "":
		// OpenSSL does not encrypt its alert at this stage, so Go cannot read it.
		a.clientRejects(r, &fault{check: check, text: "SSL certificate problem: " + problem},
			"local error: tls: bad record MAC")
	case namedByCN || checkHost(leaf, a.Host) == nil:
		return
	default:
		text := "SSL: no alternative certificate subject name matches"
		if !hasAltNames(leaf) {
			text = "SSL: certificate subject name '" + leaf.Subject.CommonName + "' does not match"
		}
		a.clientRejects(r, &fault{check: Name, text: text + " target host name '" + strings.Trim(a.Host, "[]") + "'"}, "")
	}
	r.CurlExit = curlServerCert
}

func (a *Attempt) opensslProblem(r *Result) (Check, string) {
	chain, untrusted := buildChain(r.Server.Chain, r.Client.Trusts, a.Now)
	top := chain[len(chain)-1]
	switch {
	case untrusted != nil && !top.IssuedBy(top):
		return Issuer, "unable to get local issuer certificate"
	case untrusted != nil && len(chain) == 1:
		return Issuer, "self-signed certificate"
	case untrusted != nil:
		return Issuer, "self-signed certificate in certificate chain"
	case checkUsage(chain, pki.ServerAuth) != nil:
		return Usage, "unsuitable certificate purpose"
	case slices.ContainsFunc(chain, func(c *pki.Certificate) bool { return a.Now < c.NotBefore }):
		return Dates, "certificate is not yet valid"
	case checkDates(a.Now, chain...) != nil:
		return Dates, "certificate has expired"
	}
	return "", ""
}

// curlReceives returns how curl fails when the server ends the connection.
func (a *Attempt) curlReceives(sent alert) (exit int, text string) {
	onRead := func(code, name string) (int, string) {
		return curlReceive, "OpenSSL SSL_read: error:" + code + ":SSL routines::" + name + ", errno 0"
	}
	switch {
	case sent == badCertificate:
		return onRead("0A000412", "sslv3 alert bad certificate")
	case sent == expiredCertificate:
		return onRead("0A000415", "sslv3 alert certificate expired")
	case sent == unknownAuthority:
		return onRead("0A000418", "tlsv1 alert unknown ca")
	case sent == certificateRequired:
		return onRead("0A00045C", "tlsv13 alert certificate required")
	case sent == internalError:
		return curlHandshake, "error:0A000438:SSL routines::tlsv1 alert internal error"
	case !a.Server.TLS:
		return curlHandshake, "OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to " + a.Host + ":" + a.Port
	}
	return curlEmptyReply, "Empty reply from server"
}
