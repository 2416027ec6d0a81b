package launch

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Simulated handshakes negotiate neither a version nor a cipher suite, but a mistake in these flags still stops etcd.

// cipherSuites are those of crypto/tls, and two older names.
const cipherSuites = `TLS_AES_128_GCM_SHA256 TLS_AES_256_GCM_SHA384 TLS_CHACHA20_POLY1305_SHA256
	TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256 TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
	TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 TLS_ECDHE_ECDSA_WITH_RC4_128_SHA
	TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256 TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305
	TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256 TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
	TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 TLS_ECDHE_RSA_WITH_RC4_128_SHA
	TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256 TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305 TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA
	TLS_RSA_WITH_AES_128_CBC_SHA TLS_RSA_WITH_AES_128_CBC_SHA256 TLS_RSA_WITH_AES_128_GCM_SHA256
	TLS_RSA_WITH_AES_256_CBC_SHA TLS_RSA_WITH_AES_256_GCM_SHA384 TLS_RSA_WITH_RC4_128_SHA TLS_RSA_WITH_3DES_EDE_CBC_SHA`

// ciphers returns the list in --cipher-suites. To etcd, an empty flag is a list with one empty name.
func (o *Options) ciphers() []string {
	if o.Has("cipher-suites") && !o.fromFile {
		return strings.Split(o.Get("cipher-suites"), ",")
	}
	return o.list("cipher-suites")
}

func (o *Options) checkTLSVersions() *Exit {
	least := o.Get("tls-min-version")
	most := o.Get("tls-max-version")
	for _, version := range []string{least, most} {
		if version != "" && !in("TLS1.2 TLS1.3", version) {
			return invalid(fmt.Sprintf("unexpected TLS version %q (must be one of: TLS1.2, TLS1.3)", version))
		}
	}

	switch {
	case most != "" && least > most:
		return invalid(fmt.Sprintf("min version (%s) is greater than max version (%s)", least, most))
	case least == "TLS1.3" && o.ciphers() != nil:
		return invalid("cipher suites cannot be configured when only TLS1.3 is enabled")
	}
	return nil
}

// CheckCiphers is the check that etcd makes just before it binds its ports.
func (o *Options) CheckCiphers() *Exit {
	for _, name := range o.ciphers() {
		if !in(cipherSuites, name) {
			return Failed(fmt.Sprintf("unexpected TLS cipher suite %q", name))
		}
	}
	return nil
}

// checkHTTP2Ciphers returns the error of an https client port that cannot serve HTTP/2.
func (o *Options) checkHTTP2Ciphers() error {
	const rsa = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"
	const ecdsa = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
	if list := o.ciphers(); list == nil || slices.Contains(list, rsa) || slices.Contains(list, ecdsa) {
		return nil
	}
	return errors.New("http2: TLSConfig.CipherSuites is missing an HTTP/2-required AES_128_GCM_SHA256 cipher " +
		"(need at least one of " + rsa + " or " + ecdsa + ")")
}
