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

func (n Node) kubeconfig(client, ca *pki.Certificate) string {
	return strings.NewReplacer("{ip}", n.IP(), "{user}", client.Subject.CommonName, "{ca}", embed(ca.PEM()),
		"{certificate}", embed(client.PEM()), "{key}", embed(client.Key.PEM())).Replace(kubeconfigTemplate)
}

func embed(file string) string { return base64.StdEncoding.EncodeToString([]byte(file)) }
