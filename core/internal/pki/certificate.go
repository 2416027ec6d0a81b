// Package pki models certificates and keys by what a TLS library decides from them, without any cryptography.
//
// A key is a number, and a certificate is signed by naming its issuer's key. Both are ordinary text files: PEM armor
// around an encoding of our own. So cp, scp and cat work on them as on real ones, but no real program can read them.
package pki

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/rng"
)

// Usage is a set of extended key usages. A certificate without any may be used for anything.
type Usage uint8

// The extended key usages.
const (
	ServerAuth Usage = 1 << iota
	ClientAuth
)

// Allows reports whether a certificate with these usages may be used for another.
func (u Usage) Allows(wanted Usage) bool { return u == 0 || u&wanted != 0 }

// KeyUsage is a set of key usages. TLS in Go looks only at CertSign.
type KeyUsage uint8

// The key usages, in the order of RFC 5280.
const (
	DigitalSignature KeyUsage = 1 << iota
	NonRepudiation
	KeyEncipherment
	DataEncipherment
	KeyAgreement
	CertSign
	CRLSign
)

// ExtensionKind identifies an X.509 extension.
type ExtensionKind uint8

// The extensions, in the order in which Go writes them.
const (
	KeyUsages ExtensionKind = iota
	ExtendedUsages
	BasicConstraints
	SubjectKeyID
	AuthorityKeyID
	AltNames
	ExtensionKinds // how many there are
)

// Extension says that a certificate has an extension. Its value is in the certificate's fields.
type Extension struct {
	Kind     ExtensionKind
	Critical bool
}

// Certificate is an X.509 certificate. A signing request is one without an issuer or dates.
type Certificate struct {
	Serial              uint64
	Subject, Issuer     Name
	Key, SignedBy       KeyID
	IsCA                bool
	DNSNames, IPs       []string // IPs are spelled as Go prints them
	Usages              Usage
	NotBefore, NotAfter int64 // Unix seconds; the certificate is valid at both

	KeyUsage   KeyUsage
	Extensions []Extension // in the order in which openssl shows them; none in a version 1 certificate
}

// Has reports whether the certificate has an extension.
func (c *Certificate) Has(kind ExtensionKind) bool {
	return slices.ContainsFunc(c.Extensions, func(e Extension) bool { return e.Kind == kind })
}

// CanSign reports whether Go accepts the certificate's signature on another. An intermediate must also have IsCA.
func (c *Certificate) CanSign() bool {
	return (c.IsCA || len(c.Extensions) == 0) && (c.KeyUsage == 0 || c.KeyUsage&CertSign != 0)
}

// IssuedBy reports whether the certificate names another as its issuer, and was signed with that one's key.
func (c *Certificate) IssuedBy(issuer *Certificate) bool {
	return c.SignedBy == issuer.Key && c.Issuer.Equal(issuer.Subject)
}

// Sign gives the certificate its issuer and a serial number. A self-signed certificate is its own issuer.
func (c *Certificate) Sign(issuer *Certificate) {
	c.Issuer = issuer.Subject
	c.SignedBy = issuer.Key
	c.Serial = rng.Fold(uint64(c.Key), uint64(c.SignedBy), uint64(c.NotAfter)) >> 1
}

// Issue signs a template as Go's crypto/x509 would for kubeadm. Without a CA, the certificate is self-signed.
func Issue(template Certificate, ca *Certificate) *Certificate {
	c := &template
	c.KeyUsage = DigitalSignature | KeyEncipherment
	if c.IsCA {
		c.KeyUsage |= CertSign
	}

	present := [ExtensionKinds]bool{KeyUsages: true, ExtendedUsages: c.Usages != 0, BasicConstraints: true,
		SubjectKeyID: c.IsCA, AuthorityKeyID: ca != nil && !ca.Subject.Equal(c.Subject),
		AltNames: len(c.DNSNames)+len(c.IPs) > 0}
	c.Extensions = nil
	for kind := range ExtensionKinds {
		if present[kind] {
			c.Extensions = append(c.Extensions, Extension{kind, kind == KeyUsages || kind == BasicConstraints})
		}
	}

	if ca == nil {
		ca = c
	}
	c.Sign(ca)
	return c
}
