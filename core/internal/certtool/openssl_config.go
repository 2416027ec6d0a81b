package certtool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

// config is a configuration file of openssl, by section.
type config map[string]settings

const (
	defaultSection  = "default"
	configLinesMost = 1000
)

// systemConfig has the parts of a machine's own configuration that tutorials rely on.
const (
	systemConfigFile = "/etc/ssl/openssl.cnf"
	systemConfig     = `[req]
x509_extensions = v3_ca
[v3_ca]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical,CA:true
[v3_req]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation,digitalSignature,keyEncipherment`
)

func (p *program) loadConfig(command, name string) config {
	text, problem := p.readPEM(name)
	if problem != "" && name == systemConfigFile {
		text = systemConfig
	} else if problem != "" {
		p.failf("%s", cannotOpen(name, "reading", problem))
	}
	if strings.Count(text, "\n") > configLinesMost {
		p.refuse(fmt.Sprintf("a configuration of more than %d lines", configLinesMost), "Shorten "+name+".")
		return nil
	}

	current := defaultSection
	conf := config{current: {}}
	for i, line := range strings.Split(text, "\n") {
		line, _, _ = strings.Cut(line, "#")
		line = trim(line)
		switch {
		case line == "":
		case line[0] == '[' && strings.HasSuffix(line, "]"):
			current = strings.Trim(line, "[] \t")
			if conf[current] == nil {
				conf[current] = settings{}
			}
		case line[0] == '.' || strings.ContainsAny(line, `$\`):
			p.refuse("a variable, backslash or directive in "+name, "Write out the value in: "+line)
		case !strings.Contains(line, "="), strings.Contains(splitSetting(line, "=").name, "\u00a0"):
			p.failf("%s: Error on line %d of config file %q", command, i+1, name)
		default: // A repeated name, such as a second IP.1, replaces the first.
			s := splitSetting(line, "=")
			conf[current] = append(slices.DeleteFunc(conf[current], func(old setting) bool { return old.name == s.name }), s)
		}
	}
	return conf
}

func splitSetting(text, separator string) setting {
	name, value, _ := strings.Cut(text, separator)
	return setting{trim(name), strings.Trim(trim(value), `"'`)}
}

// addSection adds the extensions of a section, if it has a name.
func (p *program) addSection(c *pki.Certificate, conf config, name, what string) {
	if name == "" {
		return
	}
	if conf[name] == nil {
		p.failf("Error checking %s %s", what, name)
	}
	for _, s := range conf[name] {
		if !p.addExtension(c, conf, s) {
			p.failf("Error checking %s %s\nerror in extension: name=%s, value=%s", what, name, s.name, s.value)
		}
	}
}

// addExtension adds or replaces an extension, and reports whether its value is valid.
func (p *program) addExtension(c *pki.Certificate, conf config, s setting) bool {
	i := findTerm(extensionTerms[:], s.name)
	if i < 0 {
		p.refuse("the extension "+s.name, "Leave it out.")
		return false
	}
	value, critical := strings.CutPrefix(s.value, "critical,")
	kind := pki.ExtensionKind(i)
	c.Extensions = slices.DeleteFunc(c.Extensions, func(e pki.Extension) bool { return e.Kind == kind })
	if kind == pki.AuthorityKeyID && value == "none" {
		return true
	}
	c.Extensions = append(c.Extensions, pki.Extension{Kind: kind, Critical: critical})

	switch kind {
	case pki.KeyUsages:
		c.KeyUsage = pki.KeyUsage(p.usageBits(keyUsageTerms[:], value))
	case pki.ExtendedUsages:
		c.Usages = pki.Usage(p.usageBits(usageTerms[:], value))
	case pki.BasicConstraints:
		constraint := strings.ReplaceAll(value, " ", "")
		c.IsCA = among(constraint, "CA:TRUE CA:true")
		if !c.IsCA && !among(constraint, "CA:FALSE CA:false") {
			p.refuse("basicConstraints = "+s.value, "Use CA:TRUE or CA:FALSE alone.")
		}
	case pki.AltNames:
		return p.setAltNames(c, conf, trim(value))
	}
	return value != ""
}

func findTerm(terms []term, name string) int {
	return slices.IndexFunc(terms, func(t term) bool { return t.name == name || t.title == name })
}

func (p *program) usageBits(terms []term, list string) (bits uint8) {
	for _, name := range commaList(list) {
		i := findTerm(terms, name)
		if i < 0 {
			p.refuse("the key usage "+name, "Check its spelling, or leave it out.")
			return 0
		}
		bits |= 1 << i
	}
	return bits
}

func (p *program) setAltNames(c *pki.Certificate, conf config, value string) bool {
	var names settings
	for _, item := range commaList(value) {
		names = append(names, splitSetting(item, ":"))
	}
	if name, isSection := strings.CutPrefix(value, "@"); isSection {
		names = conf[name]
	}

	c.DNSNames = nil
	c.IPs = nil
	for _, s := range names {
		switch kind, _, _ := strings.Cut(s.name, "."); {
		case kind == "DNS":
			c.DNSNames = append(c.DNSNames, s.value)
		case kind == "IP" && canonicalIP(s.value) != "":
			c.IPs = append(c.IPs, canonicalIP(s.value))
		case among(kind, "email URI RID dirName otherName"):
			p.refuse("a subjectAltName of the type "+kind, "Use DNS or IP.")
		default:
			return false
		}
	}
	return len(names) > 0
}
