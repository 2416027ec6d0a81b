package certtool

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

// curves has each curve's name, and its object identifier in base64.
var curves = [pki.Algorithms]struct{ name, parameters string }{
	pki.P256: {"prime256v1", "BggqhkjOPQMBBw=="},
	pki.P384: {"secp384r1", "BgUrgQQAIg=="},
	pki.P521: {"secp521r1", "BgUrgQQAIw=="},
}

func (p *program) genrsa(args []string) {
	flags, operands := p.parse(syntax{command: "openssl genrsa", valued: "out", operands: 1, flagsFirst: true}, args)
	bits, _ := first(operands)
	key := p.newKey(p.algorithm("rsa-" + cmp.Or(bits, "2048")))
	p.emit(flags.get("out"), key.Block(pki.PrivateKeyBlock))
}

func (p *program) genpkey(args []string) {
	flags := p.parseOpenSSL("genpkey", "quiet", "algorithm out outform pkeyopt", args)
	key := p.keyWithOptions(flags.get("algorithm"), "2048", flags)
	p.emit(flags.get("out"), key.Block(pki.PrivateKeyBlock))
}

// keyWithOptions makes a key of the kind rsa or ec, with the size or curve that -pkeyopt gives.
func (p *program) keyWithOptions(kind, bits string, flags settings) pki.KeyID {
	kind = strings.ToLower(kind)
	name := kind
	if kind == "rsa" {
		name = "rsa-" + bits
	}
	for _, option := range flags.all("pkeyopt") {
		switch key, value, _ := strings.Cut(option, ":"); {
		case kind == "rsa" && key == "rsa_keygen_bits":
			name = "rsa-" + value
		case kind == "ec" && key == "ec_paramgen_curve":
			name = value
		default:
			p.refuse("openssl's -pkeyopt "+option, "Leave it out.")
		}
	}
	return p.newKey(p.algorithm(name))
}

func (p *program) ecparam(args []string) {
	flags := p.parseOpenSSL("ecparam", "genkey noout", "name out outform", args)
	algorithm := p.algorithm(flags.get("name"))
	out := ""
	if !flags.has("noout") {
		out = "-----BEGIN EC PARAMETERS-----\n" + curves[algorithm].parameters + "\n-----END EC PARAMETERS-----\n"
	}
	if flags.has("genkey") {
		out += p.newKey(algorithm).PEM()
	}
	p.emit(flags.get("out"), out)
}

// showKey is openssl rsa and openssl pkey.
func (p *program) showKey(command string, args []string) {
	isRSA := command == "rsa"
	switches := "check noout pubout"
	what := "key"
	verdict := "Key is valid\n"
	if isRSA {
		switches += " modulus"
		what = "private key"
		verdict = "RSA key ok\n"
	}
	flags := p.parseOpenSSL(command, switches, "in inform out outform", args)
	key := p.loadKey(what, flags.getOr("in", "-"))
	if isRSA && !key.Algorithm().IsRSA() {
		p.failf("Not an RSA key")
	}

	out := ""
	if flags.has("modulus") {
		out += modulusLine(key)
	}
	if flags.has("check") {
		out += verdict
	}
	if isRSA && !flags.has("noout") {
		p.warnf("writing RSA key")
	}
	switch {
	case flags.has("noout"):
	case flags.has("pubout"):
		out += key.Block(pki.PublicKeyBlock)
	default:
		out += key.Block(pki.PrivateKeyBlock)
	}
	p.emit(flags.get("out"), out)
}
