package certtool

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

const (
	reqSwitches = "batch modulus new nodes noenc noout pubkey sha256 subject text utf8 verify x509"
	reqValued   = "CA CAkey addext config days extensions in inform key keyout newkey out outform pkeyopt reqexts " +
		"set_serial subj"
)

var attributeTerms = [...]term{{"C", "countryName"}, {"ST", "stateOrProvinceName"}, {"L", "localityName"},
	{"O", "organizationName"}, {"OU", "organizationalUnitName"}, {"CN", "commonName"}, {"DC", "domainComponent"},
	{"emailAddress", "emailAddress"}}

func (p *program) req(args []string) {
	flags := p.parseOpenSSL("req", reqSwitches, reqValued, args)
	signs := flags.has("x509") || flags.has("CA")
	creates := signs || flags.has("new") || flags.has("newkey")
	if creates && flags.has("in") || !creates && (flags.has("subj") || flags.has("addext")) {
		p.refuse("changing or signing a request with openssl req", "Use openssl req -new, or openssl x509 -req.")
	}

	var c *pki.Certificate
	if creates {
		c = p.newRequest(flags, signs)
	} else {
		c = p.loadRequest("X509 request", flags.getOr("in", "-"))
	}
	if flags.has("verify") && !signs {
		p.warnf("Certificate request self-signature verify OK")
	}

	description := requestText(c)
	file := c.RequestPEM()
	if signs {
		p.sign("req", c, flags)
		description = certificateText(c)
		file = c.PEM()
	}
	p.emit(flags.get("out"), unless(!flags.has("pubkey"), c.Key.Block(pki.PublicKeyBlock))+
		unless(!flags.has("text"), description)+
		unless(!flags.has("subject"), "subject="+nameText(c.Subject)+"\n")+
		unless(!flags.has("modulus"), modulusLine(c.Key))+
		unless(flags.has("noout"), file))
}

func (p *program) newRequest(flags settings, signs bool) *pki.Certificate {
	if flags.has("days") && !signs {
		p.warnf("Ignoring -days without -x509; not generating a certificate")
	}
	conf := p.loadConfig("req", flags.getOr("config", systemConfigFile))
	c := &pki.Certificate{}
	section := flags.getOr("reqexts", conf["req"].get("req_extensions"))
	if signs {
		p.addSection(c, conf, flags.getOr("extensions", conf["req"].get("x509_extensions")), "x509 extension section")
	} else {
		p.addSection(c, conf, section, "request extension section")
	}
	sectionNamesIssuer := c.Has(pki.AuthorityKeyID)
	for _, extension := range flags.all("addext") {
		s := splitSetting(extension, "=")
		if !signs && c.Has(pki.ExtensionKind(findTerm(extensionTerms[:], s.name))) {
			p.failf("Error adding extensions defined via -addext")
		}
		if !p.addExtension(c, conf, s) {
			p.failf("Error checking extensions defined using -addext\nerror in extension: name=%s, value=%s", s.name, s.value)
		}
	}

	c.Key = p.requestKey(flags, conf["req"])
	switch {
	case flags.has("subj"):
		c.Subject = p.parseSubject(flags.get("subj"))
	case conf["req"].get("prompt") == "no":
		c.Subject = p.subject(conf[conf["req"].get("distinguished_name")])
		if c.Subject.Attributes() == nil {
			p.failf("Error: No objects specified in config file\nError making certificate request")
		}
	default:
		p.refuse("answering the questions of openssl req", "Add: -subj /CN=NAME")
	}

	const noIssuer = "\nerror in extension: name=authorityKeyIdentifier: no issuer certificate"
	switch {
	case signs:
	case sectionNamesIssuer:
		p.failf("Error adding request extensions from section %s"+noIssuer, section)
	case c.Has(pki.AuthorityKeyID):
		p.failf("Error adding extensions defined via -addext" + noIssuer)
	}
	return c
}

func (p *program) requestKey(flags, defaults settings) pki.KeyID {
	file := flags.getOr("keyout", defaults.getOr("default_keyfile", unless(flags.has("config"), "privkey.pem")))
	var key pki.KeyID
	if flags.has("key") {
		key = p.loadKey("private key", flags.get("key"))
		if !flags.has("keyout") {
			return key
		}
	} else {
		kind, bits, _ := strings.Cut(flags.getOr("newkey", "rsa"), ":")
		key = p.keyWithOptions(kind, cmp.Or(bits, defaults.get("default_bits"), "2048"), flags)
	}

	if !flags.has("nodes") && !flags.has("noenc") && defaults.get("encrypt_key") != "no" {
		p.refuse("a key with a passphrase", "Add -nodes: etcd cannot read such a key anyway.")
	}
	p.emit(file, key.Block(pki.PrivateKeyBlock))
	p.warnf("-----")
	return key
}

func (p *program) parseSubject(text string) pki.Name {
	if !strings.HasPrefix(text, "/") {
		p.failf(`req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where `+
			`characters may be escaped by \. This name is not in that format: '%s'`, text)
	}
	if strings.ContainsAny(text, `\+`) {
		p.refuse(`a \ or + in -subj`, "Leave it out.")
	}
	var parts settings
	for _, part := range strings.FieldsFunc(text, func(r rune) bool { return r == '/' }) {
		name, value, _ := strings.Cut(part, "=")
		parts = append(parts, setting{name, value})
	}
	return p.subject(parts)
}

func (p *program) subject(parts settings) pki.Name {
	var attributes []pki.Attribute
	for _, part := range parts {
		switch i := findTerm(attributeTerms[:], strings.TrimLeft(part.name, "0123456789.")); {
		case i < 0:
			p.refuse("the subject attribute "+part.name, "Use C, ST, L, O, OU, CN, DC or emailAddress.")
		case part.value == "":
			p.warnf("req warning: No value provided for subject name attribute %q, skipped", part.name)
		case attributeTerms[i].name == "C" && len(part.value) != 2:
			p.failf(`req: Error adding subject name attribute "/%s=%s"`, part.name, part.value)
		default:
			attributes = append(attributes, pki.Attribute{Type: attributeTerms[i].name, Value: part.value})
		}
	}
	return pki.NewName(attributes)
}
