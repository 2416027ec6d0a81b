package handshake

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// Files reads a file under the name by which a process knows it. Its error is the operating system's.
type Files func(name string) (string, error)

// Flags are the TLS flags of a client, or of one kind of a member's ports.
type Flags struct {
	Cert, Key, CA string
	SkipVerify    bool // it accepts any server
	Forced        bool // it uses TLS even without any of the above
}

// UseTLS reports whether etcd's client uses TLS for an endpoint. The scheme decides if there is one.
func (f Flags) UseTLS(endpoint string) bool {
	return strings.HasPrefix(endpoint, "https://") || !strings.HasPrefix(endpoint, "http://") && f != Flags{}
}

// Config is what a process brings to a handshake (client/pkg/transport, TLSInfo). It does not change after Load.
type Config struct {
	Flags
	ClientCert, ClientKey string // if set, they replace Cert and Key when the process dials
	ClientAuth            bool   // --client-cert-auth
	Automatic             bool   // the certificate comes from --auto-tls or --peer-auto-tls
	ChecksSource          bool   // a client's certificate has to list the address that it connects from
	AllowedCNs            []string
	AllowedHosts          []string

	roots []*pki.Certificate
}

// Load checks the files, as a process does when it starts. The CA is read only now, whereas the certificate and its key
// are read again for each connection. The error is an *unsupported.Error, or else Go's.
func (c *Config) Load(read Files) error {
	if c.Cert+c.Key != "" {
		if err := c.checkOwnFiles(read); err != nil {
			return err
		}
	}
	if c.CA == "" {
		return nil
	}

	text, err := read(c.CA)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(pki.BlockTypes(text), func(t string) bool { return t != pki.CertificateBlock }) {
		return errors.New("x509: malformed tbs certificate")
	}
	c.roots, err = pki.ParseCertificates(text)
	if err == nil || errors.Is(err, pki.ErrMissing) { // A file without certificates trusts nobody.
		return nil
	}
	return unreadable(err, c.CA, "x509: malformed certificate")
}

func (c *Config) checkOwnFiles(read Files) error {
	if c.Cert == "" || c.Key == "" {
		return fmt.Errorf("KeyFile and CertFile must both be present[key: %v, cert: %v]", c.Key, c.Cert)
	}
	if _, err := loadPair(read, c.Cert, c.Key); err != nil {
		return err
	}
	if (c.ClientCert == "") != (c.ClientKey == "") {
		return fmt.Errorf("ClientKeyFile and ClientCertFile must both be present or both absent: key: %v, cert: %v]",
			c.ClientKey, c.ClientCert)
	}
	if c.ClientCert != "" {
		if _, err := loadPair(read, c.ClientCert, c.ClientKey); err != nil {
			return err
		}
	}
	if c.AllowedCNs != nil && c.AllowedHosts != nil {
		return fmt.Errorf("AllowedCNs and AllowedHostnames are mutually exclusive (cns=%q, hostnames=%q)",
			c.AllowedCNs, c.AllowedHosts)
	}
	return nil
}

// loadPair returns a certificate and its intermediates (crypto/tls, X509KeyPair). It also returns them with an error
// about the key.
func loadPair(read Files, certFile, keyFile string) ([]*pki.Certificate, error) {
	certText, err := read(certFile)
	if err != nil {
		return nil, err
	}
	chain, certErr := pki.ParseCertificates(certText)
	keyText, err := read(keyFile)
	if err != nil {
		return chain, err
	}

	key, keyErr := pki.ParseKey(keyText)
	switch {
	case errors.Is(certErr, pki.ErrMissing):
		return nil, noCertificate(pki.BlockTypes(certText))
	case certErr != nil:
		return nil, unreadable(certErr, certFile, "x509: malformed certificate")
	case errors.Is(keyErr, pki.ErrMissing):
		return chain, noKey(pki.BlockTypes(keyText))
	case keyErr != nil:
		return chain, unreadable(keyErr, keyFile, "tls: failed to parse private key")
	case key.Algorithm().IsRSA() != chain[0].Key.Algorithm().IsRSA():
		return chain, errors.New("tls: private key type does not match public key type")
	case key != chain[0].Key:
		return chain, errors.New("tls: private key does not match public key")
	}
	return chain, nil
}

func unreadable(err error, file, ifDamaged string) error {
	if errors.Is(err, pki.ErrForeign) {
		return &unsupported.Error{What: "reading the real certificate or key in " + file,
			Instead: "Make one with issue-cert, openssl or cfssl instead."}
	}
	return errors.New(ifDamaged)
}

const skippedBlocks = " after skipping PEM blocks of the following types: %v"

func noCertificate(blocks []string) error {
	switch {
	case len(blocks) == 0:
		return errors.New("tls: failed to find any PEM data in certificate input")
	case len(blocks) == 1 && strings.HasSuffix(blocks[0], pki.PrivateKeyBlock):
		return errors.New("tls: failed to find certificate PEM data in certificate input, but did find a private key; " +
			"PEM inputs may have been switched")
	}
	return fmt.Errorf(`tls: failed to find "CERTIFICATE" PEM block in certificate input`+skippedBlocks, blocks)
}

func noKey(blocks []string) error {
	switch {
	case len(blocks) == 0:
		return errors.New("tls: failed to find any PEM data in key input")
	case len(blocks) == 1 && blocks[0] == pki.CertificateBlock:
		return errors.New("tls: found a certificate rather than a key in the PEM for the private key")
	}
	return fmt.Errorf(`tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input`+skippedBlocks, blocks)
}
