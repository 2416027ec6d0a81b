package certtool

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

const issueHelp = `Usage: issue-cert FILE [HOST...] [flags]

Writes a certificate and its key, and creates their CA and directories if they
are missing. This command exists only in the simulator.

  HOST...            the names and IP addresses that it is valid for
                     (default: localhost 127.0.0.1)
  --key FILE         default: x.key for x.crt, and x-key.pem for x.pem
  --ca FILE          default: ca.crt, or ca.pem, beside FILE
  --cn NAME          the common name (default: x)
  --usage LIST       server, client or server,client (the default)
  --valid-for TIME   such as 30s or 90d (default: 365d)

Example: issue-cert /etc/etcd/server.crt 10.0.1.10 127.0.0.1
`

// issueCert is the simulator's shortcut to the files that a tutorial assumes.
func (p *program) issueCert(args []string) {
	flags, operands := p.parse(syntax{command: "issue-cert", switches: "help", valued: "ca cn key usage valid-for",
		operands: anyNumber, dashes: "--"}, args)
	if flags.has("help") {
		p.printf(issueHelp)
		return
	}
	file, names := first(operands)
	if file == "" {
		p.failf("%s", strings.TrimSpace(issueHelp))
		return
	}

	caFile := path.Join(path.Dir(file), "ca.crt")
	if path.Ext(file) == ".pem" {
		caFile = path.Join(path.Dir(file), "ca.pem")
	}
	caFile = flags.getOr("ca", caFile)
	keyFile := flags.getOr("key", keyBeside(file))
	p.requireDistinct(append(slices.Compact([]string{file, keyFile}), caFile, keyBeside(caFile))...)

	template := p.issueTemplate(flags, file, commaList(strings.Join(names, ",")))
	c := pki.Issue(template, p.findOrCreateCA(caFile))
	if keyFile == file { // curl takes both in one file.
		p.write(file, c.PEM()+c.Key.PEM())
	} else {
		p.write(file, c.PEM())
		p.write(keyFile, c.Key.PEM())
	}
	p.printf("Wrote %s and %s, signed by %s, for %s\n", file, keyFile, caFile,
		strings.Join(append(c.DNSNames, c.IPs...), ", "))
}

func (p *program) requireDistinct(files ...string) {
	seen := map[string]bool{}
	for _, file := range files {
		if seen[path.Clean(file)] {
			p.failf("issue-cert: %s would be used twice. The certificate, its key and its CA each need their own file, "+
				"and the CA is created for you.", file)
		}
		seen[path.Clean(file)] = true
	}
}

func (p *program) issueTemplate(flags settings, file string, names []string) pki.Certificate {
	lifetime, ok := parseLifetime(flags.getOr("valid-for", "365d"))
	if !ok {
		p.failf("issue-cert: --valid-for needs a time such as 30s, 12h or 90d, not %q.", flags.get("valid-for"))
	}
	c := p.newTemplate(flags.getOr("cn", stem(path.Base(file))), lifetime)

	for _, name := range commaList(flags.getOr("usage", "server,client")) {
		usage, known := map[string]pki.Usage{"server": pki.ServerAuth, "client": pki.ClientAuth}[name]
		if !known {
			p.failf("issue-cert: --usage needs server, client or server,client, not %q.", name)
		}
		c.Usages |= usage
	}

	if names == nil {
		names = []string{"localhost", "127.0.0.1"}
	}
	addHosts(&c, names)
	for _, name := range c.DNSNames {
		if strings.ContainsAny(name, ":/ ") || among(path.Ext(name), ".crt .key .pem") {
			p.failf("issue-cert: %q is not a host name or an IP address. Leave out the scheme and port, "+
				"and name a key with --key.", name)
		}
	}
	return c
}

func (p *program) newTemplate(name string, lifetime int64) pki.Certificate {
	return pki.Certificate{Subject: pki.Name{CommonName: name}, Key: p.newKey(pki.RSA2048),
		NotBefore: p.machine.Now - pki.Backdate, NotAfter: p.machine.Now + lifetime}
}

func (p *program) findOrCreateCA(file string) *pki.Certificate {
	text, problem := p.read(file)
	keyText, keyProblem := p.read(keyBeside(file))
	if problem != "" && keyProblem != "" {
		template := p.newTemplate(stem(path.Base(file)), 10*pki.Year)
		template.IsCA = true
		ca := pki.Issue(template, nil)
		p.write(file, ca.PEM())
		p.write(keyBeside(file), ca.Key.PEM())
		p.printf("Created a CA in %s and %s\n", file, keyBeside(file))
		return ca
	}

	ca, ok := p.parseCertificate(text)
	if !ok || !ca.CanSign() {
		p.failf("issue-cert: there is no CA certificate in %s. Name another file with --ca.", file)
	}
	if key, _ := p.parseKey(keyText); key != ca.Key {
		p.failf("issue-cert: the key of %s is not in %s. Run this on the machine that has it.", file, keyBeside(file))
	}
	return ca
}

func stem(file string) string { return strings.TrimSuffix(file, path.Ext(file)) }

// keyBeside returns where a certificate's key is, by the conventions of cfssl and kubeadm.
func keyBeside(file string) string {
	if path.Ext(file) == ".pem" {
		return stem(file) + "-key.pem"
	}
	return stem(file) + ".key"
}
