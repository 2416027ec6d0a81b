package certtool

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/rng"
)

const (
	x509Switches = "CAcreateserial dates enddate fingerprint issuer modulus noout pubkey req serial sha1 sha256 " +
		"startdate subject text"
	x509Valued    = "checkend checkhost checkip ext in inform out outform "
	signingValued = "CA CAkey copy_extensions days extensions extfile key set_serial signkey"
)

func (p *program) x509(args []string) {
	flags := p.parseOpenSSL("x509", x509Switches, x509Valued+signingValued, args)
	c := p.x509Input(flags)

	var out strings.Builder
	shown := expandDates(flags)
	for i, flag := range shown {
		if !shown[i+1:].has(flag.name) {
			out.WriteString(p.x509Field(c, flag, flags))
		}
	}

	expires := false
	if flags.has("checkend") {
		expires = c.NotAfter-p.machine.Now <= p.number("x509", flags.get("checkend"))
		out.WriteString("Certificate will " + unless(expires, "not ") + "expire\n")
	} else {
		out.WriteString(hostChecks(c, flags) + unless(flags.has("noout"), c.PEM()))
	}
	p.emit(flags.get("out"), out.String())
	if expires {
		p.result.Exit = 1
	}
}

func unless(condition bool, text string) string {
	if condition {
		return ""
	}
	return text
}

func expandDates(flags settings) (list settings) {
	for _, flag := range flags {
		if flag.name == "dates" {
			list = append(list, setting{name: "startdate"})
			flag.name = "enddate"
		}
		list = append(list, flag)
	}
	return list
}

func (p *program) x509Input(flags settings) *pki.Certificate {
	if flags.has("req") {
		return p.signRequest(flags)
	}
	for _, flag := range flags {
		if among(flag.name, signingValued) {
			p.refuse("openssl x509 -"+flag.name+" without -req", useIssue)
		}
	}
	return p.loadCertificate("certificate", flags.getOr("in", "-"))
}

// x509Field returns what a flag prints about a certificate, if anything.
func (p *program) x509Field(c *pki.Certificate, flag setting, flags settings) string {
	switch flag.name {
	case "text":
		return certificateText(c)
	case "subject":
		return "subject=" + nameText(c.Subject) + "\n"
	case "issuer":
		return "issuer=" + nameText(c.Issuer) + "\n"
	case "startdate":
		return "notBefore=" + opensslDate(c.NotBefore) + "\n"
	case "enddate":
		return "notAfter=" + opensslDate(c.NotAfter) + "\n"
	case "serial":
		return "serial=" + serialText(c.Serial) + "\n"
	case "modulus":
		return modulusLine(c.Key)
	case "pubkey":
		return c.Key.Block(pki.PublicKeyBlock)
	case "fingerprint":
		return fingerprint(c, flags)
	case "ext":
		wanted := slices.DeleteFunc(slices.Clone(c.Extensions), func(e pki.Extension) bool {
			return !slices.Contains(commaList(flag.value), extensionTerms[e.Kind].name)
		})
		if len(wanted) == 0 {
			p.warnf("No extensions in certificate")
		}
		return extensionsText(c, wanted)
	}
	return ""
}

func fingerprint(c *pki.Certificate, flags settings) string {
	line := func(digest string, size int) string {
		return digest + " Fingerprint=" + colonHex(noise(rng.Name(c.PEM()), strings.ToLower(digest), size)) + "\n"
	}
	switch {
	case flags.has("sha256"):
		return line("sha256", sha256Size)
	case flags.has("sha1"):
		return line("sha1", sha1Size)
	}
	return line("SHA1", sha1Size)
}

func hostChecks(c *pki.Certificate, flags settings) (out string) {
	if host := flags.get("checkhost"); host != "" {
		out += "Hostname " + host + " does " + unless(matchesName(c, host), "NOT ") + "match certificate\n"
	}
	if ip := flags.get("checkip"); ip != "" {
		out += "IP " + ip + " does " + unless(matchesIP(c, ip), "NOT ") + "match certificate\n"
	}
	return out
}

// signRequest is x509 -req. It drops the request's extensions unless told to copy them, which is the usual reason for a
// certificate without names.
func (p *program) signRequest(flags settings) *pki.Certificate {
	ownKey := cmp.Or(flags.get("signkey"), flags.get("key"))
	if flags.has("CA") == (ownKey != "") || flags.has("sha1") {
		p.refuse("this form of openssl x509 -req", "Sign with either -CA or -signkey, and with SHA-256.")
	}
	for _, flag := range []string{"CAkey", "CAcreateserial"} {
		if flags.has(flag) && !flags.has("CA") {
			p.warnf("Warning: ignoring -%s option since -CA option is not given", flag)
		}
	}
	var conf config
	name := ""
	if flags.has("extfile") {
		conf = p.loadConfig("x509", flags.get("extfile"))
		name = cmp.Or(flags.get("extensions"), conf[defaultSection].get("extensions"), defaultSection)
		p.addSection(&pki.Certificate{}, conf, name, "extension section")
	} else if flags.has("extensions") {
		p.warnf("Warning: ignoring -extensions option without -extfile")
	}

	c := p.loadRequest("certificate request input", flags.getOr("in", "-"))
	p.warnf("Certificate request self-signature ok\nsubject=%s", nameText(c.Subject))
	if !among(flags.get("copy_extensions"), "copy copyall") {
		c = &pki.Certificate{Subject: c.Subject, Key: c.Key}
	}
	if ownKey != "" {
		c.Key = p.loadKey("private key", ownKey)
	}
	p.addSection(c, conf, name, "extension section")
	p.sign("x509", c, flags)
	if flags.has("CA") && flags.has("CAcreateserial") && !flags.has("set_serial") {
		p.write(stem(flags.get("CA"))+".srl", serialText(c.Serial)+"\n")
	}
	return c
}

// sign completes a certificate from -days, -set_serial, -CA and -CAkey. Without a CA, it is self-signed.
func (p *program) sign(command string, c *pki.Certificate, flags settings) {
	days := p.number(command, flags.getOr("days", "30"))
	if days < -1 || days > lifetimeMost/pki.Day || command == "req" && days < 1 {
		p.refuse("openssl "+command+" -days "+flags.get("days"), "Use 1 to 2000000 days, or run expire-cert afterward.")
		return
	}
	c.NotBefore = p.machine.Now
	c.NotAfter = p.machine.Now + days*pki.Day

	ca := c
	if flags.has("CA") {
		ca = p.loadCertificate("CA certificate", flags.get("CA"))
		if p.loadKey("CA private key", flags.getOr("CAkey", flags.get("CA"))) != ca.Key {
			p.failf("CA certificate and CA private key do not match")
		}
	}
	if len(c.Extensions) > 0 && !c.Has(pki.SubjectKeyID) {
		c.Extensions = append(c.Extensions, pki.Extension{Kind: pki.SubjectKeyID})
	}
	if len(c.Extensions) > 0 && !c.Has(pki.AuthorityKeyID) && ca.Key != c.Key {
		c.Extensions = append(c.Extensions, pki.Extension{Kind: pki.AuthorityKeyID})
	}

	c.Sign(ca)
	if flags.has("set_serial") {
		c.Serial = p.serial(flags.get("set_serial"))
	}
}

func (p *program) serial(text string) uint64 {
	base := 10
	digits, isHex := strings.CutPrefix(text, "0x")
	if isHex {
		base = 16
	}
	n, err := strconv.ParseUint(digits, base, 63)
	if err != nil {
		p.refuse("the serial number "+text, "Use at most 18 digits, or leave out -set_serial.")
	}
	return n
}
