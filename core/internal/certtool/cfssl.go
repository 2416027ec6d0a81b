package certtool

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// What cfssl print-defaults prints, and the profile that applies without a configuration.
const (
	sampleConfig = `{"signing":{"default":{"expiry":"168h"},"profiles":{
		"www":{"expiry":"8760h","usages":["signing","key encipherment","server auth"]},
		"client":{"expiry":"8760h","usages":["signing","key encipherment","client auth"]}}}}`
	sampleRequest = `{"CN":"example.net","hosts":["example.net","www.example.net"],"key":{"algo":"ecdsa","size":256},
		"names":[{"C":"US","ST":"CA","L":"San Francisco"}]}`
	defaultProfile = `{"expiry":"8760h","usages":["signing","key encipherment","server auth","client auth"]}`
)

// cfssl follows CFSSL 1.6.
func (p *program) cfssl(args []string) {
	command, args := first(args)
	sample := map[string]string{"config": sampleConfig, "csr": sampleRequest}[strings.Join(args, " ")]
	switch {
	case command == "gencert":
		p.gencert(args)
	case command == "print-defaults" && sample != "":
		p.printf("%s\n\n", json.Filled(sample).Indent("    "))
	case command == "certinfo":
		p.refuse("cfssl certinfo", "Use: openssl x509 -noout -text -in FILE")
	default:
		p.refuse(strings.TrimSpace("cfssl "+command), "Use cfssl gencert. "+useIssue)
	}
}

func (p *program) logf(format string, args ...any) {
	stamp := strings.NewReplacer("-", "/", "T", " ", "Z", " ").Replace(pki.Timestamp(p.machine.Now))
	p.warnf(stamp+format, args...)
}

func cfsslError(code int, message string) string {
	return fmt.Sprintf(`{"code":%d,"message":%q}`, code, message)
}

func (p *program) mustRead(name string) string {
	text, problem := p.read(name)
	if problem != "" {
		p.failf("%s", openError(name, problem))
	}
	return text
}

// field returns a field of an object whatever its case, as Go's encoding/json does.
func field(v json.Value, name string) json.Value {
	for i, key := range v.Keys {
		if strings.EqualFold(key, name) {
			return v.List[i]
		}
	}
	return json.Value{}
}

// onlyFields refuses the other fields of an object.
func (p *program) onlyFields(v json.Value, names string) {
	for _, key := range v.Keys {
		if !among(strings.ToLower(key), names) {
			p.refuse(fmt.Sprintf("the field %q in cfssl's JSON", key), "Leave it out.")
		}
	}
}

func (p *program) gencert(args []string) {
	flags, operands := p.parse(syntax{command: "cfssl gencert", switches: "initca", operands: 1, flagsFirst: true,
		valued: "ca ca-key cn config hostname profile"}, args)
	if operands == nil || !flags.has("initca") && (!flags.has("ca") || !flags.has("ca-key")) {
		p.refuse("this form of cfssl gencert", "Give -initca, or -ca and -ca-key, and then the JSON file.")
		return
	}
	profile := p.signingProfile(flags)
	request, err := json.Parse(p.mustRead(operands[0]))
	if err != nil {
		p.failf("%v", err)
	}

	if flags.has("initca") {
		p.logf("[INFO] generating a new CA key and certificate from CSR")
	}
	template := p.cfsslRequest(request, flags)
	csr := template.RequestPEM()
	var ca *pki.Certificate
	if flags.has("initca") {
		p.onlyFields(field(request, "ca"), "expiry")
		template.IsCA = true
		profile = json.Filled(`{"usages":["cert sign","crl sign"]}`).
			With(json.String(cmp.Or(field(field(request, "ca"), "expiry").Text, "43800h")), "expiry")
	} else {
		ca = p.cfsslCA(flags)
	}

	c := p.signWithProfile(template, ca, profile)
	p.logf("[INFO] signed certificate with serial number %d", c.Serial)
	if !c.IsCA && !c.Has(pki.AltNames) {
		p.logf(`[WARNING] This certificate lacks a "hosts" field. This makes it unsuitable for` + "\nwebsites.")
	}
	p.printf("%s\n", json.Object([]string{"cert", "csr", "key"},
		json.String(c.PEM()), json.String(csr), json.String(c.Key.PEM())).Compact())
}

// signingProfile returns the profile of -config and -profile. An unknown name silently selects the default.
func (p *program) signingProfile(flags settings) json.Value {
	profile := json.Filled(defaultProfile)
	if !flags.has("config") {
		return profile
	}
	invalid := func(why string) { p.failf("Failed to load config file: %s", cfsslError(5200, why)) }
	text, problem := p.read(flags.get("config"))
	if problem != "" {
		invalid("could not read configuration file")
	}
	conf, err := json.Parse(text)
	if err != nil {
		invalid("failed to unmarshal configuration: " + err.Error())
	}
	signing := field(conf, "signing")
	if signing.Kind != json.IsObject {
		p.failf(`Failed to load config file: No "signing" field present`)
	}

	for _, given := range []json.Value{field(signing, "default"), field(signing, "profiles").Get(flags.get("profile"))} {
		if given.Kind == json.IsObject {
			profile = given
		}
	}
	p.onlyFields(profile, "expiry usages")
	return profile
}

func (p *program) cfsslRequest(request json.Value, flags settings) pki.Certificate {
	p.onlyFields(request, "ca cn hosts key names")
	var attributes []pki.Attribute
	for kind := range strings.FieldsSeq("C ST L O OU") {
		for _, name := range field(request, "names").List {
			if value := field(name, kind).Text; value != "" {
				attributes = append(attributes, pki.Attribute{Type: kind, Value: value})
			}
		}
	}
	if name := cmp.Or(flags.get("cn"), field(request, "CN").Text); name != "" {
		attributes = append(attributes, pki.Attribute{Type: "CN", Value: name})
	}

	key := field(request, "key")
	if field(key, "size").Kind == json.IsString {
		p.failf("json: cannot unmarshal string into Go struct field KeyRequest.key.size of type int")
	}
	algorithm := p.algorithm(cmp.Or(field(key, "algo").Text, "ecdsa") + "-" + cmp.Or(field(key, "size").Text, "256"))
	for _, step := range []string{"generate received request", "received CSR",
		"generating key: " + algorithmName(algorithm), "encoded CSR"} {
		p.logf("[INFO] %s", step)
	}

	c := pki.Certificate{Subject: pki.NewName(attributes), Key: p.newKey(algorithm)}
	var names []string
	for _, host := range field(request, "hosts").List {
		names = append(names, host.Text)
	}
	if field(request, "hosts").Kind == json.IsString {
		p.failf("json: cannot unmarshal string into Go struct field CertificateRequest.hosts of type []string")
	}
	if flags.get("hostname") != "" {
		names = strings.Split(flags.get("hostname"), ",")
	}
	if names != nil {
		addHosts(&c, names)
		c.Extensions = []pki.Extension{{Kind: pki.AltNames}}
	}
	return c
}

func (p *program) cfsslCA(flags settings) *pki.Certificate {
	ca, ok := p.parseCertificate(p.mustRead(flags.get("ca")))
	if !ok {
		p.failf("%s", cfsslError(1002, "Failed to decode certificate"))
	}
	text := p.mustRead(flags.get("ca-key"))
	key, ok := p.parseKey(text)
	if !ok && pki.BlockTypes(text) != nil {
		p.failf("%s", cfsslError(2003, "Failed to parse private key"))
	}
	if !ok {
		p.failf("%s", cfsslError(2002, "Failed to decode private key"))
	}
	if key != ca.Key {
		p.failf("%s", cfsslError(1000, "x509: provided PrivateKey doesn't match parent's PublicKey"))
	}
	return ca
}

func (p *program) signWithProfile(template pki.Certificate, ca *pki.Certificate, profile json.Value) *pki.Certificate {
	expiry := field(profile, "expiry").Text
	lifetime, ok := parseLifetime(expiry)
	if !ok || strings.Contains(expiry, "d") {
		p.refuse(fmt.Sprintf("the expiry %q in cfssl's JSON", expiry), "Use whole hours, such as 8760h.")
	}
	const minute = 60
	template.NotBefore = (p.machine.Now+minute/2)/minute*minute - pki.Backdate
	template.NotAfter = template.NotBefore + lifetime
	if template.IsCA {
		template.DNSNames = nil
	}

	var keyUsage pki.KeyUsage
	for _, usage := range field(profile, "usages").List {
		basic := map[string]pki.KeyUsage{"signing": pki.DigitalSignature, "digital signature": pki.DigitalSignature,
			"key encipherment": pki.KeyEncipherment, "cert sign": pki.CertSign, "crl sign": pki.CRLSign}[usage.Text]
		extended := map[string]pki.Usage{"server auth": pki.ServerAuth, "client auth": pki.ClientAuth}[usage.Text]
		if basic == 0 && extended == 0 {
			p.refuse(fmt.Sprintf("the usage %q in cfssl's JSON", usage.Text), "Check its spelling, or leave it out.")
		}
		keyUsage |= basic
		template.Usages |= extended
	}
	if keyUsage == 0 && template.Usages == 0 {
		p.failf("%s", cfsslError(5100, "Invalid policy: no key usage available"))
	}

	c := pki.Issue(template, ca)
	c.KeyUsage = keyUsage
	if keyUsage == 0 {
		c.Extensions = c.Extensions[1:]
	}
	if !c.IsCA {
		c.Extensions = append(c.Extensions, pki.Extension{Kind: pki.SubjectKeyID})
		order.Stable(c.Extensions, func(a, b pki.Extension) int { return cmp.Compare(a.Kind, b.Kind) })
	}
	return c
}

// cfssljson splits the output of cfssl into files.
func (p *program) cfssljson(args []string) {
	flags, operands := p.parse(syntax{command: "cfssljson", switches: "bare", valued: "f", operands: anyNumber,
		flagsFirst: true}, args)
	if !flags.has("bare") {
		p.refuse("cfssljson without -bare", "Use: cfssljson -bare NAME")
	}
	text := p.mustRead(flags.getOr("f", "-"))
	if strings.TrimSpace(text) == "" {
		p.failf("Failed to parse input: unexpected end of JSON input")
	}
	input, err := json.Parse(text)
	if err != nil {
		p.failf("Failed to parse input: %v", err)
	}

	base, _ := first(operands)
	for _, part := range []setting{{"cert", ".pem"}, {"key", "-key.pem"}, {"csr", ".csr"}} {
		name := cmp.Or(base, "cert") + part.value
		if problem := p.machine.CannotCreate(name); problem != "" {
			p.failf("%s", openError(name, problem))
		}
		if input.Has(part.name) {
			p.write(name, input.Get(part.name).Text)
		}
	}
}
