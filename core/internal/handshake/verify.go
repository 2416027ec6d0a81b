package handshake

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/pki"
)

// The checks of a certificate: Go's (crypto/x509/verify.go), and then etcd's own (client/pkg/transport).

// verify returns the first check that a certificate fails, or nil. Host is "" for a client's certificate.
func verify(presented, roots []*pki.Certificate, host string, usage pki.Usage, now int64) *fault {
	leaf := presented[0]
	chain, untrusted := buildChain(presented, roots, now)
	f := cmp.Or(checkDates(now, leaf), checkHost(leaf, host), untrusted, checkDates(now, chain...),
		checkUsage(chain, usage))
	if f != nil {
		f.text = "tls: failed to verify certificate: " + f.text
	}
	return f
}

func checkDates(now int64, chain ...*pki.Certificate) *fault {
	outside := func(relation string, date int64) *fault {
		return &fault{Dates, "x509: certificate has expired or is not yet valid: current time " + pki.Timestamp(now) +
			relation + pki.Timestamp(date), expiredCertificate}
	}
	for _, c := range chain {
		if now < c.NotBefore {
			return outside(" is before ", c.NotBefore)
		}
		if now > c.NotAfter {
			return outside(" is after ", c.NotAfter)
		}
	}
	return nil
}

func checkUsage(chain []*pki.Certificate, usage pki.Usage) *fault {
	for _, c := range chain {
		if !c.Usages.Allows(usage) {
			return &fault{Usage, "x509: certificate specifies an incompatible key usage", badCertificate}
		}
	}
	return nil
}

// maxChain limits the work that a file full of certificates can cause.
const maxChain = 10

// buildChain follows a certificate's issuers up to a root. Of several that fit, it prefers one that is valid now. With
// a fault, it returns as much of the chain as it has found.
func buildChain(presented, roots []*pki.Certificate, now int64) ([]*pki.Certificate, *fault) {
	chain := presented[:1:1]
	candidates := slices.Concat(roots, presented[1:])
	for {
		last := chain[len(chain)-1]
		isLast := func(c *pki.Certificate) bool { return c.Serial == last.Serial && c.PEM() == last.PEM() }
		if slices.Contains(roots, last) || slices.ContainsFunc(roots, isLast) {
			return chain, nil
		}

		var issuer *pki.Certificate
		for i, c := range candidates {
			fits := last.IssuedBy(c) && c.CanSign() && (c.IsCA || i < len(roots)) && !slices.Contains(chain, c)
			if fits && (issuer == nil || checkDates(now, issuer) != nil) {
				issuer = c
			}
		}
		if issuer == nil || len(chain) == maxChain {
			return chain, &fault{Issuer, "x509: certificate signed by unknown authority" + hint(last, candidates),
				unknownAuthority}
		}
		chain = append(chain, issuer)
	}
}

// hint is what Go adds about a CA that has the issuer's name, such as another cluster's etcd-ca.
func hint(c *pki.Certificate, candidates []*pki.Certificate) string {
	i := slices.IndexFunc(candidates, func(ca *pki.Certificate) bool { return ca != c && ca.Subject.Equal(c.Issuer) })
	if i < 0 {
		return ""
	}
	ca := candidates[i]
	why := "x509: ECDSA verification failure"
	switch {
	case !ca.CanSign():
		why = "x509: invalid signature: parent certificate cannot sign this kind of certificate"
	case ca.Key.Algorithm().IsRSA():
		why = "crypto/rsa: verification error"
	}
	return fmt.Sprintf(" (possibly because of %q while trying to verify candidate authority certificate %q)", why,
		cmp.Or(ca.Subject.CommonName, cmp.Or(ca.Subject.Organization...)))
}

// matches reports whether a name in a certificate covers a host. A wildcard stands for the first label.
func matches(pattern, host string) bool {
	_, domain, _ := strings.Cut(host, ".")
	return strings.EqualFold(pattern, host) || strings.EqualFold(pattern, "*."+domain)
}

func hasAltNames(c *pki.Certificate) bool { return len(c.DNSNames)+len(c.IPs) > 0 }

func checkHost(c *pki.Certificate, host string) *fault {
	isIP := hosts.IsIP(host)
	host = strings.Trim(host, "[]")
	listed := c.DNSNames
	if isIP {
		listed = c.IPs
	}
	if host == "" || slices.ContainsFunc(listed, func(name string) bool { return matches(name, host) }) {
		return nil
	}

	f := &fault{check: Name}
	switch {
	case !hasAltNames(c) && matches(c.Subject.CommonName, host):
		f.text = "x509: certificate relies on legacy Common Name field, use SANs instead"
	case len(listed) > 0:
		f.text = "x509: certificate is valid for " + strings.Join(listed, ", ") + ", not " + host
	case isIP:
		f.text = "x509: cannot validate certificate for " + host + " because it doesn't contain any IP SANs"
	default:
		f.text = "x509: certificate is not valid for any names, but wanted to match " + host
	}
	return f
}

// allows applies the lists of allowed names to a verified certificate. etcd applies them to servers too.
func (c *Config) allows(verified *pki.Certificate) *fault {
	if c.AllowedCNs == nil && c.AllowedHosts == nil {
		return nil
	}
	covered := func(host string) bool { return checkHost(verified, host) == nil }
	if verified != nil &&
		(slices.Contains(c.AllowedCNs, verified.Subject.CommonName) || slices.ContainsFunc(c.AllowedHosts, covered)) {
		return nil
	}
	return &fault{Allowed, "client certificate authentication failed", badCertificate}
}

// checkSource requires a client's certificate to list the machine that it connects from, if it lists any.
func (a *Attempt) checkSource(c *pki.Certificate) *fault {
	if !a.Server.Config.ChecksSource || !hasAltNames(c) {
		return nil
	}
	for _, host := range append([]string{a.Source}, a.SourceNames...) {
		if host != "" && checkHost(c, host) == nil {
			return nil
		}
	}

	if len(c.DNSNames) == 0 {
		return checkHost(c, a.Source) // A machine whose IP address is unknown may have any of those listed.
	}
	source := cmp.Or(a.Source, cmp.Or(a.SourceNames...))
	return &fault{check: Name, text: fmt.Sprintf("tls: %q does not match any of DNSNames %q", source, c.DNSNames)}
}
