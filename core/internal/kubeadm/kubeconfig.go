package kubeadm

import (
	"encoding/base64"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

const kubeconfigTemplate = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: {ca}
    server: https://{ip}:6443
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: {user}
  name: {user}@kubernetes
current-context: {user}@kubernetes
kind: Config
users:
- name: {user}
  user:
    client-certificate-data: {certificate}
    client-key-data: {key}
`

// Kubeconfig returns a kubeconfig for the node's API server.
func (n Node) Kubeconfig(client, ca *pki.Certificate) string {
	return strings.NewReplacer("{ip}", n.IP(), "{user}", client.Subject.CommonName, "{ca}", embed(ca.PEM()),
		"{certificate}", embed(client.PEM()), "{key}", embed(client.Key.PEM())).Replace(kubeconfigTemplate)
}

func embed(file string) string { return base64.StdEncoding.EncodeToString([]byte(file)) }

const certificateField = "client-certificate-data"

// embedded returns the first value of a field. Working on the text keeps the rest of an edited file as it is.
func embedded(kubeconfig, field string) string {
	_, rest, _ := strings.Cut(kubeconfig, field+":")
	value, _, _ := strings.Cut(rest, "\n")
	return strings.Trim(value, " \t\r\"'")
}

func replaceEmbedded(kubeconfig, field, file string) string {
	if old := embedded(kubeconfig, field); old != "" {
		return strings.Replace(kubeconfig, old, embed(file), 1)
	}
	return kubeconfig
}

// CertificateIn returns the client certificate of a kubeconfig as a PEM file, and any other file as it is.
func CertificateIn(file string) string {
	decoded, err := base64.StdEncoding.DecodeString(embedded(file, certificateField))
	if err != nil || len(decoded) == 0 {
		return file
	}
	return string(decoded)
}

// WithCertificate replaces the certificate in a kubeconfig or a PEM file.
func WithCertificate(file string, c *pki.Certificate) string {
	if CertificateIn(file) == file {
		return pki.ReplaceFirst(file, c)
	}
	return replaceEmbedded(file, certificateField, c.PEM())
}

// RenewKubeconfig replaces the client certificate, its key and the CA in a kubeconfig.
func RenewKubeconfig(kubeconfig string, client, ca *pki.Certificate) string {
	kubeconfig = replaceEmbedded(kubeconfig, "certificate-authority-data", ca.PEM())
	kubeconfig = replaceEmbedded(kubeconfig, "client-key-data", client.Key.PEM())
	return WithCertificate(kubeconfig, client)
}
