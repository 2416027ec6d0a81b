package certtool

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

// openssl's rules are not Go's. It wants a chain up to a self-signed root, and goes on after some errors.

// verifyError is an error of openssl verify about the certificate at some depth of a chain.
type verifyError struct {
	depth, code int
	text        string
}

// verifier holds the flags of openssl verify.
type verifier struct {
	trusted, untrusted []*pki.Certificate
	purpose            pki.Usage
	host, ip           string
	now                int64
}

const exitUnverified = 2

func (p *program) verify(args []string) {
	flags, files := p.parse(syntax{command: "openssl verify", switches: "verbose", operands: anyNumber, flagsFirst: true,
		valued: "CAfile attime purpose untrusted verify_hostname verify_ip"}, args)
	v := p.newVerifier(flags)
	if files == nil {
		files = []string{"-"}
	}

	allValid := true
	for _, file := range files {
		allValid = p.verifyFile(v, file) && allValid
	}
	if !allValid && !p.stopped() {
		p.result.Exit = exitUnverified
	}
}

func (p *program) newVerifier(flags settings) verifier {
	v := verifier{host: flags.get("verify_hostname"), ip: flags.get("verify_ip"), now: p.machine.Now}
	if flags.has("attime") {
		v.now = p.number("verify", flags.get("attime"))
	}
	v.purpose = map[string]pki.Usage{"sslserver": pki.ServerAuth, "sslclient": pki.ClientAuth}[flags.get("purpose")]
	if flags.has("purpose") && v.purpose == 0 {
		p.refuse("openssl verify -purpose "+flags.get("purpose"), "Use sslserver or sslclient.")
	}
	if flags.has("CAfile") {
		v.trusted = p.loadBundle(flags.get("CAfile"))
	}
	for _, file := range flags.all("untrusted") {
		v.untrusted = append(v.untrusted, p.loadBundle(file)...)
	}
	return v
}

func (p *program) loadBundle(file string) []*pki.Certificate {
	text, _ := p.readPEM(file)
	list, err := pki.ParseCertificates(text)
	if !p.parsed(err) {
		p.failf("Error loading file %s", file)
	}
	return list
}

func (p *program) verifyFile(v verifier, file string) bool {
	text, problem := p.readPEM(file)
	c, ok := p.parseCertificate(text)
	if !ok {
		p.warnf("%s\nUnable to load certificate file", loadError("certificate file", file, problem))
		return false
	}
	if file == "-" {
		file = "stdin"
	}

	chain := v.chain(c)
	list := v.check(chain)
	for _, e := range list {
		p.warnf("%s\nerror %d at %d depth lookup: %s", nameText(chain[e.depth].Subject), e.code, e.depth, e.text)
	}
	if list != nil {
		p.warnf("error %s: verification failed", file)
		return false
	}
	p.printf("%s: OK\n", file)
	return true
}

// looksSelfSigned also holds for some certificates that only have the same subject as their CA.
func looksSelfSigned(c *pki.Certificate) bool {
	sameKind := c.Key.Algorithm().IsRSA() == c.SignedBy.Algorithm().IsRSA()
	return c.IssuedBy(c) || c.Subject.Equal(c.Issuer) && sameKind && !c.Has(pki.AuthorityKeyID)
}

// chain returns a certificate and its issuers, as far as they are known.
func (v verifier) chain(c *pki.Certificate) []*pki.Certificate {
	const depthMost = 100
	known := slices.Concat(v.trusted, v.untrusted)
	chain := []*pki.Certificate{c}
	for !looksSelfSigned(c) && len(chain) < depthMost {
		i := slices.IndexFunc(known, c.IssuedBy)
		if i < 0 {
			break
		}
		c = known[i]
		chain = append(chain, c)
	}
	return chain
}

func (v verifier) check(chain []*pki.Certificate) (list []verifyError) {
	top := len(chain) - 1
	root := chain[top]
	isTrusted := slices.ContainsFunc(v.trusted, func(c *pki.Certificate) bool { return c.PEM() == root.PEM() })
	switch {
	case !looksSelfSigned(root) && isTrusted && top > 0:
		return []verifyError{{top, 2, "unable to get issuer certificate"}}
	case !looksSelfSigned(root):
		return []verifyError{{top, 20, "unable to get local issuer certificate"}}
	case !isTrusted && top > 0:
		return []verifyError{{top, 19, "self-signed certificate in certificate chain"}}
	case !isTrusted:
		list = append(list, verifyError{top, 18, "self-signed certificate"})
	}

	for depth, c := range chain {
		if depth > 0 && (!c.CanSign() || !c.IsCA && depth < top) {
			list = append(list, verifyError{depth, 79, "invalid CA certificate"})
		}
		if v.purpose != 0 && !c.Usages.Allows(v.purpose) {
			list = append(list, verifyError{depth, 26, "unsuitable certificate purpose"})
		}
	}
	if v.host != "" && !matchesName(chain[0], v.host) {
		return append(list, verifyError{0, 62, "hostname mismatch"})
	}
	if v.ip != "" && !matchesIP(chain[0], v.ip) {
		return append(list, verifyError{0, 64, "IP address mismatch"})
	}
	return append(list, v.checkDates(chain)...)
}

func (v verifier) checkDates(chain []*pki.Certificate) (list []verifyError) {
	for depth, c := range slices.Backward(chain) {
		if v.now < c.NotBefore {
			return append(list, verifyError{depth, 9, "certificate is not yet valid"})
		}
		if v.now >= c.NotAfter {
			list = append(list, verifyError{depth, 10, "certificate has expired"})
		}
	}
	return list
}
