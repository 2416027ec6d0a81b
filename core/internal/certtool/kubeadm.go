package certtool

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/internal/quantity"
	"github.com/etcdscope/etcdscope/core/sim"
)

const (
	useKubeadm = "Use kubeadm certs check-expiration, certs renew NAME|all, init phase certs NAME|all " +
		"or init phase kubeconfig NAME|all."
	embeddedFor = "embedded in the kubeconfig file for the "
)

// renewable lists the certificates that kubeadm certs knows, in its order and with its descriptions.
var renewable = [...]term{
	{"admin.conf", embeddedFor + "admin to use and for kubeadm itself"},
	{"apiserver", "for serving the Kubernetes API"},
	{"apiserver-etcd-client", "the apiserver uses to access etcd"},
	{"apiserver-kubelet-client", "for the API server to connect to kubelet"},
	{"controller-manager.conf", embeddedFor + "controller manager to use"},
	{"etcd-healthcheck-client", "for liveness probes to healthcheck etcd"},
	{"etcd-peer", "for etcd nodes to communicate with each other"},
	{"etcd-server", "for serving etcd"},
	{"front-proxy-client", "for the front proxy client"},
	{"scheduler.conf", embeddedFor + "scheduler manager to use"},
	{"super-admin.conf", embeddedFor + "super-admin"},
}

func (p *program) kubeadm(args []string) {
	if p.machine.Node == nil {
		p.refuse("kubeadm on this machine", "For nodes that kubeadm has set up, start a run with: config hosts=kubeadm")
		return
	}
	// The flags of a command that is not simulated should not be what gets refused.
	words := args
	if i := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "-") }); i >= 0 {
		words = args[:i]
	}
	line := strings.Join(words, " ")
	name := line[strings.LastIndexByte(line, ' ')+1:]
	parse := func(valued string) {
		p.parse(syntax{command: "kubeadm " + line, valued: valued, dashes: "--"}, args[len(words):])
	}

	switch line {
	case "certs check-expiration":
		parse("")
		p.checkExpiration()
	case "certs", "certs renew", "init phase certs", "init phase kubeconfig":
		p.refuse("the help of kubeadm "+line, useKubeadm)
	case "certs renew " + name:
		parse("")
		p.renew(name)
	case "init phase certs " + name:
		parse("kubernetes-version")
		p.certsPhase(name)
	case "init phase kubeconfig " + name:
		parse("kubernetes-version")
		p.kubeconfigPhase(name)
	default:
		p.refuse(strings.TrimSpace("kubeadm "+cmp.Or(line, strings.Join(args, " "))), useKubeadm)
	}
}

func (p *program) kubeadmFailf(format string, args ...any) {
	p.failf("error: "+format+"\nTo see the stack trace of this error execute with --v=5 or higher", args...)
}

func (p *program) credential(name string) kubeadm.Credential {
	c, _ := p.machine.Node.Credential(name)
	return c
}

// readConfiguration prints how kubeadm's attempt to get its configuration from the cluster goes.
func (p *program) readConfiguration(command string) {
	if !p.exists(p.credential("admin.conf").Path()) {
		return
	}
	p.printf("[%s] Reading configuration from the \"kubeadm-config\" ConfigMap in namespace \"kube-system\"...\n", command)
	p.printf("[%s] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.\n", command)
	if !p.machine.ReachesAPI {
		p.printf("[%s] Error reading configuration from the Cluster. Falling back to default configuration\n", command)
	}
	p.printf("\n")
}

// readCredential returns a certificate, or why it cannot be read.
func (p *program) readCredential(c kubeadm.Credential) (certificate *pki.Certificate, why string) {
	text, problem := p.read(c.Path())
	certificate, ok := p.parseCertificate(kubeadm.CertificateIn(text))
	switch {
	case problem != "":
		why = openError(c.Path(), problem)
	case !ok && c.IsKubeconfig():
		p.refuse("a kubeconfig without an embedded certificate",
			"Remove "+c.Path()+", and run: kubeadm init phase kubeconfig "+stem(c.Name))
	case !ok:
		why = "error reading " + c.Path() + ": data does not contain any valid RSA or ECDSA certificates"
	}
	return certificate, why
}

func (p *program) existing(c kubeadm.Credential) *pki.Certificate {
	certificate, why := p.readCredential(c)
	if why != "" {
		p.kubeadmFailf("failed to load existing certificate %s: %s", c.BaseName(), why)
	}
	return certificate
}

// authority returns a CA. Without its key, the real kubeadm would take it for an external one.
func (p *program) authority(name string) *pki.Certificate {
	c := p.credential(name)
	ca, why := p.readCredential(c)
	text, _ := p.read(c.KeyPath())
	if key, _ := p.parseKey(text); why != "" || key != ca.Key || !ca.IsCA {
		p.refuse("kubeadm with an external or damaged CA",
			"Put back "+c.Path()+" and its key, for example from another node.")
	}
	return ca
}

func (p *program) checkExpiration() {
	p.readConfiguration("check-expiration")
	const notExternal = "no      "
	row := func(name string, c *pki.Certificate, rest ...string) []string {
		// The real one drops the fraction of a second, so a new certificate has 364 days left.
		left := sim.Time(c.NotAfter-p.machine.Now-1) * sim.Second
		return append([]string{name, kubeadmDate(c.NotAfter), quantity.Age(left)}, rest...)
	}

	leaves := [][]string{{"CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"}}
	for _, t := range renewable {
		if c := p.credential(t.name); p.exists(c.Path()) {
			leaves = append(leaves, row(c.Name, p.existing(c), c.CA, notExternal))
		} else {
			leaves = append(leaves, []string{"!MISSING! " + c.Name, "", "", "", ""})
		}
	}
	authorities := [][]string{{"CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"}}
	for name := range strings.FieldsSeq("ca etcd-ca front-proxy-ca") {
		authorities = append(authorities, row(name, p.authority(name), notExternal))
	}
	p.printf("%s\n%s", table(leaves), table(authorities))
}

func table(rows [][]string) string {
	const gap = 3
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row[:len(row)-1] {
			widths[i] = max(widths[i], len(cell)+gap)
		}
	}
	var b strings.Builder
	for _, row := range rows {
		for i, cell := range row {
			fmt.Fprintf(&b, "%-*s", widths[i], cell)
		}
		b.WriteString("\n")
	}
	return b.String()
}

func (p *program) renew(name string) {
	if name != "all" && findTerm(renewable[:], name) < 0 {
		p.kubeadmFailf(`unknown command %q for "kubeadm certs renew"`, name)
	}
	p.readConfiguration("renew")
	for _, t := range renewable {
		if name == "all" || name == t.name {
			p.renewOne(p.credential(t.name), t.title)
		}
	}
	if name == "all" {
		p.printf("\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, " +
			"kube-scheduler and etcd, so that they can use the new certificates.\n")
	}
}

// renewOne makes a new key. It takes the names and usages from the old certificate, even if they are wrong.
func (p *program) renewOne(c kubeadm.Credential, description string) {
	text, problem := p.read(c.Path())
	if problem != "" {
		p.printf("MISSING! certificate %s\n", description)
		return
	}
	ca := p.authority(c.CA)
	old := p.existing(c)
	c.Template = pki.Certificate{DNSNames: slices.Compact(slices.Sorted(slices.Values(old.DNSNames))), IPs: old.IPs,
		Subject: pki.Name{CommonName: old.Subject.CommonName, Organization: old.Subject.Organization}, Usages: old.Usages}
	if old.Usages == 0 {
		p.kubeadmFailf("failed to renew certificate %s: must specify at least one ExtKeyUsage", c.Name)
	}

	renewed := c.Issue(p.newKey(pki.RSA2048), ca, p.machine.Now)
	if c.IsKubeconfig() {
		p.write(c.Path(), kubeadm.RenewKubeconfig(text, renewed, ca))
	} else {
		p.writePair(c, renewed)
	}
	p.printf("certificate %s renewed\n", description)
}

func (p *program) writePair(c kubeadm.Credential, certificate *pki.Certificate) {
	p.write(c.KeyPath(), certificate.Key.PEM())
	p.write(c.Path(), certificate.PEM())
}
