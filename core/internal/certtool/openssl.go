package certtool

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

// openssl follows OpenSSL 3.0. Its errors leave out the library's error stack, and it prints no progress dots.
func (p *program) openssl(args []string) {
	switch command, args := first(args); command {
	case "x509":
		p.x509(args)
	case "req":
		p.req(args)
	case "verify":
		p.verify(args)
	case "genrsa":
		p.genrsa(args)
	case "genpkey":
		p.genpkey(args)
	case "ecparam":
		p.ecparam(args)
	case "rsa", "pkey":
		p.showKey(command, args)
	case "s_client":
		p.refuse("openssl s_client", "The Certificates view shows what each end of a connection presents.")
	case "md5", "sha1", "sha256", "dgst":
		p.refuse("openssl "+command, "To match a key, compare the output of openssl x509 -pubkey and openssl pkey -pubout.")
	case "rand":
		p.refuse("openssl rand", "Use: head -c 32 /dev/urandom | base64")
	default:
		p.refuse(strings.TrimSpace("openssl "+command),
			"Use x509, verify, req, genrsa, genpkey, ecparam, rsa or pkey. "+useIssue)
	}
}

// parseOpenSSL reads the flags of a subcommand that has no operands.
func (p *program) parseOpenSSL(command, switches, valued string, args []string) settings {
	flags, _ := p.parse(syntax{command: "openssl " + command, switches: switches, valued: valued}, args)
	for _, flag := range flags {
		if among(flag.name, "inform outform") && !strings.EqualFold(flag.value, "pem") {
			p.refuse("openssl "+command+" -"+flag.name+" "+flag.value, "Use PEM.")
		}
	}
	return flags
}

func (p *program) number(command, text string) int64 {
	n, err := strconv.ParseInt(text, 0, 64)
	if err != nil {
		p.failf("%s: Can't parse %q as a number", command, text)
		return 0
	}
	return n
}

// readPEM is read for openssl, which unlike Go skips a byte order mark.
func (p *program) readPEM(name string) (text, problem string) {
	text, problem = p.read(name)
	return strings.TrimPrefix(text, "\ufeff"), problem
}

func loadError(what, name, problem string) string {
	if problem != "" {
		return "Could not open file or uri for loading " + what + " from " + name
	}
	if name == "-" {
		name = "<stdin>"
	}
	return "Could not read " + what + " from " + name
}

func (p *program) loadCertificate(what, name string) *pki.Certificate {
	text, problem := p.readPEM(name)
	c, ok := p.parseCertificate(text)
	if !ok {
		p.failf("%s\nUnable to load %s", loadError(what, name, problem), what)
	}
	return c
}

func (p *program) loadKey(what, name string) pki.KeyID {
	text, problem := p.readPEM(name)
	key, ok := p.parseKey(text)
	if !ok {
		p.failf("%s", loadError(what, name, problem))
	}
	return key
}

func (p *program) loadRequest(what, name string) *pki.Certificate {
	text, problem := p.readPEM(name)
	if problem != "" {
		p.warnf("%s", cannotOpen(name, "reading", problem))
	}
	request, err := pki.ParseRequest(text)
	if !p.parsed(err) {
		p.failf("Unable to load %s", what)
		return &pki.Certificate{}
	}
	return request
}

func cannotOpen(name, purpose, problem string) string {
	return fmt.Sprintf("Can't open %q for %s, %s", name, purpose, problem)
}

// emit sends a text to the file of a flag such as -out, or without one to standard output.
func (p *program) emit(name, text string) {
	if name == "" || name == "-" || name == "/dev/stdout" {
		p.printf("%s", text)
		return
	}
	if name == "/dev/null" {
		return
	}
	if problem := p.machine.CannotCreate(name); problem != "" {
		p.failf("%s", cannotOpen(name, "writing", problem))
	}
	p.write(name, text)
}
