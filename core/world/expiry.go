package world

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A run cannot wait a year, so expire-cert moves a certificate's dates instead. That is the same as the passing of time
// only for a file that is read for each new connection, which a CA's is not.

// uncheckedCredentials are the certificates of a kubeadm node that no simulated connection uses.
const uncheckedCredentials = "apiserver-kubelet-client front-proxy-client controller-manager.conf scheduler.conf " +
	"kubelet.conf super-admin.conf"

func (w *cluster) commandExpire(c script.ExpireCert) error {
	if w.table == nil {
		return refuse("this run has no certificates. Start one with config hosts=kubeadm or config hosts=empty")
	}
	var backdated files.Text
	return w.toMember(c, c.Member, func(h sim.Host, _ *etcd.Member) error {
		name, err := w.certificatePath(h, c.Which)
		if err != nil {
			return err
		}
		backdated, err = w.backdate(w.machineOf(h), name)
		return err
	}, func(h sim.Host, _ *etcd.Member) {
		w.files.WriteText(w.machineOf(h), backdated)
	})
}

// certificatePath returns the file that an argument of expire-cert stands for.
func (w *cluster) certificatePath(h sim.Host, which string) (string, error) {
	if which == "peer" || which == "server" {
		name := w.ownCertificate(h, which == "peer")
		if name == "" {
			return "", refuse("%v has not been started with a %s certificate", h, which)
		}
		return name, nil
	}

	if kubelet := w.machine(w.machineOf(h)).kubelet; kubelet != nil {
		credential, known := kubelet.node.Credential(which)
		if slices.Contains(strings.Fields(uncheckedCredentials), credential.Name) {
			return "", refuse("%s is not checked here. Only the connections to etcd and from kubectl are", which)
		}
		if known {
			return credential.Path(), nil
		}
	}
	return w.absolute(which), nil
}

// ownCertificate returns the file of a member's peer or server certificate, or "".
func (w *cluster) ownCertificate(h sim.Host, peer bool) string {
	port := hosts.Clients
	if peer {
		port = hosts.Peers
	}
	p := w.machine(h).process
	if p == nil || p.tls[port] == nil || p.tls[port].Cert == "" {
		return ""
	}
	return p.files.locate(p.tls[port].Cert)
}

// MemberCertificate returns the file of a member's peer or server certificate, or "" if it has none, and what is in
// that file now, or nil if it cannot be read.
func (w *World) MemberCertificate(h sim.Host, peer bool) (string, *Certificate) {
	name := w.ownCertificate(h, peer)
	if name == "" {
		return "", nil
	}
	return name, w.certificateAt(w.machineOf(h), name)
}

// backdate returns a file whose certificate expired a second ago. It keeps its lifetime, key and serial number.
func (w *cluster) backdate(machine sim.Host, name string) (files.Text, error) {
	c := w.certificateAt(machine, name)
	switch {
	case c == nil:
		return files.Text{}, refuse("%v has no certificate in %s. Use peer, server or a file's full path", machine, name)
	case c.IsCA && c.Usages == 0 && c.IssuedBy(c):
		return files.Text{}, refuse("the expiry of a CA is not simulated. Choose a certificate that it has signed")
	case w.hasExpired(c):
		return files.Text{}, refuse("%s has already expired", name)
	}

	lifetime := c.NotAfter - c.NotBefore
	c.NotAfter = pki.Unix(w.now) - 1
	c.NotBefore = c.NotAfter - lifetime
	text, _ := w.files.Text(machine, name)
	return files.Text{Path: name, Content: kubeadm.WithCertificate(text, c), At: w.now}, nil
}

// certificateAt returns the first certificate of a PEM file or a kubeconfig, or nil.
func (w *cluster) certificateAt(machine sim.Host, name string) *pki.Certificate {
	text, _ := w.files.Text(machine, name)
	list, err := pki.ParseCertificates(kubeadm.CertificateIn(text))
	if err != nil {
		return nil
	}
	return list[0]
}

func (w *cluster) hasExpired(c *pki.Certificate) bool {
	return c != nil && pki.Unix(w.now) > c.NotAfter
}

// adminAccess checks the dates, and only those, at both ends of kubectl's connection. A real API server reloads its
// serving certificate when the file changes. Server 0 is the first that is ready.
func (w *cluster) adminAccess(machine sim.Host, server int) (access probe.AdminAccess) {
	if w.machine(machine).kubelet == nil {
		return access
	}
	access.Node = &w.machine(machine).kubelet.node
	for _, s := range w.staticPods() {
		node := sim.Member(len(s.Node.Names))
		chosen := node.Number() == server || server == 0 && s.Ready
		if s.Pod.Component != kubeadm.APIServer || !chosen || !w.runs(node, kubeadm.APIServer) {
			continue
		}
		if c := w.certificateAt(node, s.Pod.Flag("tls-cert-file")); w.hasExpired(c) {
			access.TLSError = "tls: failed to verify certificate: " + c.ExpiryError(pki.Unix(w.now))
		}
		access.Unauthorized = w.hasExpired(w.certificateAt(machine, kubeadm.AdminConfig))
		access.Works = s.Ready && access.TLSError == "" && !access.Unauthorized
		break
	}
	return access
}
