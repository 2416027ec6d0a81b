package certtool

import (
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/pki"
)

// The phases of kubeadm init write only the files that are missing. To replace one, remove it first.

func (p *program) certsPhase(name string) {
	if c, known := p.machine.Node.Credential(name); !among(name, "all sa") && (!known || c.IsKubeconfig()) {
		p.refuse("kubeadm init phase certs "+name, "Name a certificate, such as etcd-peer or etcd-server, or all.")
	}
	if name == "all" {
		p.printf("[certs] Using certificateDir folder %q\n", kubeadm.PKIDir)
	}
	for _, c := range p.machine.Node.Credentials() {
		switch {
		case c.IsKubeconfig() || name != "all" && name != c.Name:
		case p.exists(c.Path()) || p.exists(c.KeyPath()):
			p.keepCertificate(c)
		default:
			p.generateCertificate(c)
		}
	}
	if among(name, "all sa") {
		p.serviceAccountPhase()
	}
}

func (p *program) generateCertificate(c kubeadm.Credential) {
	var ca *pki.Certificate
	if c.CA != "" {
		ca = p.authority(c.CA)
	}
	certificate := c.Issue(p.newKey(pki.RSA2048), ca, p.machine.Now)
	p.writePair(c, certificate)
	p.printf("[certs] Generating %q certificate and key\n", c.BaseName())
	if certificate.Usages&pki.ServerAuth != 0 {
		p.printf("[certs] %s serving cert is signed for DNS names %v and IPs %v\n", c.BaseName(), certificate.DNSNames,
			certificate.IPs)
	}
}

// keepCertificate checks the issuer and dates of a certificate that exists, but neither its names nor its key.
func (p *program) keepCertificate(c kubeadm.Credential) {
	if c.CA == "" {
		p.authority(c.Name)
		p.printf("[certs] Using existing %s certificate authority\n", c.BaseName())
		return
	}

	phase := "error execution phase certs/" + c.Name + ": "
	unsigned := phase + "[certs] certificate " + c.BaseName() + " not signed by CA certificate " +
		p.credential(c.CA).BaseName()
	ca := p.authority(c.CA)
	switch certificate, why := p.readCredential(c); {
	case why != "":
		p.kubeadmFailf("%sfailed to write or validate certificate %q: failure loading %s certificate: "+
			"couldn't load the certificate file %s: %s", phase, c.Name, c.BaseName(), c.Path(), why)
	case p.machine.Now >= certificate.NotAfter:
		p.kubeadmFailf("%s: %s", unsigned, certificate.ExpiryError(p.machine.Now))
	case !certificate.IssuedBy(ca):
		p.kubeadmFailf("%s: x509: certificate signed by unknown authority", unsigned)
	}
	p.printf("[certs] Using existing %s certificate and key on disk\n", c.BaseName())
}

func (p *program) serviceAccountPhase() {
	files := kubeadm.ServiceAccountFiles(p.newKey(pki.RSA2048))
	if p.exists(files[0].Path) {
		p.printf("[certs] Using the existing \"sa\" key\n")
		return
	}
	for _, file := range files {
		p.write(file.Path, file.Content)
	}
	p.printf("[certs] Generating \"sa\" key and public key\n")
}

func (p *program) kubeconfigPhase(name string) {
	if _, known := p.machine.Node.Credential(name + ".conf"); !known && name != "all" {
		p.refuse("kubeadm init phase kubeconfig "+name, "Name a kubeconfig, such as admin or scheduler, or all.")
	}
	if name == "all" {
		p.printf("[kubeconfig] Using kubeconfig folder %q\n", kubeadm.ConfigDir)
	}
	ca := p.authority("ca")
	for _, c := range p.machine.Node.Credentials() {
		switch {
		case !c.IsKubeconfig() || name != "all" && name != stem(c.Name):
		case !p.exists(c.Path()):
			p.write(c.Path(), p.machine.Node.Kubeconfig(c.Issue(p.newKey(pki.RSA2048), ca, p.machine.Now), ca))
			p.printf("[kubeconfig] Writing %q kubeconfig file\n", c.Name)
		case p.existing(c).IssuedBy(ca):
			p.printf("[kubeconfig] Using existing kubeconfig file: %q\n", c.Path())
		default:
			p.refuse("a kubeconfig from another CA", "Remove "+c.Path()+" first.")
		}
	}
}
