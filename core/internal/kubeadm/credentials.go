package kubeadm

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Credential is a certificate that kubeadm manages, with its key.
type Credential struct {
	Name     string // as kubeadm's commands spell it: etcd-server, or admin.conf for a kubeconfig
	CA       string // the Name of its issuer; empty for a CA
	Template pki.Certificate
}

// IsCredential reports whether a path is where kubeadm keeps certificates, keys or kubeconfigs.
func IsCredential(name string) bool {
	return path.Dir(name) == ConfigDir && path.Ext(name) == ".conf" || strings.HasPrefix(name+"/", PKIDir+"/")
}

// IsKubeconfig reports whether the certificate and key are embedded in a kubeconfig.
func (c Credential) IsKubeconfig() bool { return strings.HasSuffix(c.Name, ".conf") }

// BaseName returns the name of the files below PKIDir, without .crt or .key.
func (c Credential) BaseName() string {
	if rest, isEtcd := strings.CutPrefix(c.Name, "etcd-"); isEtcd {
		return "etcd/" + rest
	}
	return c.Name
}

// Path returns the file that has the certificate.
func (c Credential) Path() string {
	if c.IsKubeconfig() {
		return ConfigDir + "/" + c.Name
	}
	return PKIDir + "/" + c.BaseName() + ".crt"
}

// KeyPath returns the file that has the key, unless that is a kubeconfig.
func (c Credential) KeyPath() string { return PKIDir + "/" + c.BaseName() + ".key" }

// Issue makes the certificate, which lasts a year. A CA's own lasts ten, and needs no issuer.
func (c Credential) Issue(key pki.KeyID, ca *pki.Certificate, now int64) *pki.Certificate {
	template := c.Template
	template.Key = key
	template.NotBefore = now - pki.Backdate
	template.NotAfter = now + pki.Year
	if c.CA == "" {
		template.NotAfter = now + 10*pki.Year
	}
	return pki.Issue(template, ca)
}

// Credentials returns the node's certificates in the order in which kubeadm makes them.
func (n Node) Credentials() []Credential {
	authority := func(name string) pki.Certificate {
		return pki.Certificate{Subject: pki.Name{CommonName: name}, IsCA: true, DNSNames: []string{name}}
	}
	client := func(name string, groups ...string) pki.Certificate {
		return pki.Certificate{Subject: pki.Name{CommonName: name, Organization: groups}, Usages: pki.ClientAuth}
	}
	withNode := func(names ...string) []string {
		return slices.Compact(slices.Sorted(slices.Values(append(names, n.Name()))))
	}
	member := pki.Certificate{Subject: pki.Name{CommonName: n.Name()}, Usages: pki.ServerAuth | pki.ClientAuth,
		DNSNames: withNode("localhost"), IPs: []string{n.IP(), "127.0.0.1", "::1"}}
	const service = "kubernetes.default.svc"
	server := pki.Certificate{Subject: pki.Name{CommonName: "kube-apiserver"}, Usages: pki.ServerAuth,
		DNSNames: withNode("kubernetes", "kubernetes.default", service, service+".cluster.local"),
		IPs:      []string{"10.96.0.1", n.IP()}}

	return []Credential{
		{"ca", "", authority("kubernetes")},
		{"apiserver", "ca", server},
		{"apiserver-kubelet-client", "ca", client("kube-apiserver-kubelet-client")},
		{"front-proxy-ca", "", authority("front-proxy-ca")},
		{"front-proxy-client", "front-proxy-ca", client("front-proxy-client")},
		{"etcd-ca", "", authority("etcd-ca")},
		{"etcd-server", "etcd-ca", member},
		{"etcd-peer", "etcd-ca", member},
		{"etcd-healthcheck-client", "etcd-ca", client("kube-etcd-healthcheck-client")},
		{"apiserver-etcd-client", "etcd-ca", client("kube-apiserver-etcd-client")},
		{"admin.conf", "ca", client("kubernetes-admin", "kubeadm:cluster-admins")},
		{"super-admin.conf", "ca", client("kubernetes-super-admin", "system:masters")},
		{"kubelet.conf", "ca", client("system:node:"+n.Name(), "system:nodes")},
		{"controller-manager.conf", "ca", client("system:kube-controller-manager")},
		{"scheduler.conf", "ca", client("system:kube-scheduler")},
	}
}

// ServiceAccountFiles returns the two files of the key that signs service account tokens.
func ServiceAccountFiles(key pki.KeyID) []File {
	return []File{{PKIDir + "/sa.key", key.PEM()}, {PKIDir + "/sa.pub", key.Block(pki.PublicKeyBlock)}}
}

// credentialFiles returns the files as they are when a run starts. All nodes share the CAs and the service account key.
func (n Node) credentialFiles() []File {
	list := ServiceAccountFiles(pki.NewKey("kubeadm sa"))
	issued := map[string]*pki.Certificate{}
	for _, c := range n.Credentials() {
		seed := "kubeadm " + c.Name
		if c.CA != "" {
			seed += " " + n.IP()
		}
		certificate := c.Issue(pki.NewKey(seed), issued[c.CA], sim.Epoch)
		issued[c.Name] = certificate

		switch {
		case c.Name == "super-admin.conf" && len(n.Names) > 1: // Only kubeadm init writes it.
		case c.IsKubeconfig():
			list = append(list, File{c.Path(), n.Kubeconfig(certificate, issued[c.CA])})
		default:
			list = append(list, File{c.Path(), certificate.PEM()}, File{c.KeyPath(), certificate.Key.PEM()})
		}
	}
	return list
}

// CredentialFile returns the text of one of the certificates and keys that a new node has.
func (n Node) CredentialFile(name string) (text string, found bool) {
	if !IsCredential(name) {
		return "", false
	}
	for _, file := range n.credentialFiles() {
		if file.Path == name {
			return file.Content, true
		}
	}
	return "", false
}

// Credential returns the credential with a name, or with a certificate at an absolute path.
func (n Node) Credential(name string) (Credential, bool) {
	for _, c := range n.Credentials() {
		if c.Name == name || c.Path() == name {
			return c, true
		}
	}
	return Credential{}, false
}
