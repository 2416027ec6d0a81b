//go:build runbook && linux

package runbook

import "github.com/etcdscope/etcdscope/internal/ops/runbook"

const kubeadmClientCertificates = `cd /etc/kubernetes/pki
issue() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "$2" -keyout $1.key -out $1.crt \
    -CA etcd/ca.crt -CAkey etcd/ca.key
}
issue apiserver-etcd-client /O=system:masters/CN=kube-apiserver-etcd-client
issue etcd/healthcheck-client /CN=kube-etcd-healthcheck-client/O=system:masters`

// authenticationScenario starts without users, except the second time, when authentication is already on.
func authenticationScenario(o *operator) {
	if o.round == firstTime {
		o.expect(cp1, kubeadmClientCertificates, true, "")
		o.forKubernetes().startAPIServer("--etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt",
			"--etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key")
	}

	o.follow(&runbook.EnableAuthentication, func(p *progress) {
		p.paste("backup", "Snapshot saved", cp1)
		p.typing("create-root", "granted to user root", "tulip", "tulip")
		p.paste("user-values", "", cp1)
		p.typing("create-user", "granted to user shop", "fern", "fern")
		p.paste("kubernetes-users", "granted to user kube-apiserver-etcd-client\n(?s).*healthcheck-client\n", cp1)
		p.byHand("", nothing)
		p.typing("enable-authentication", "Authentication Enabled", "tulip")
		p.typing("check-logins", "prefix /config/(?s).*/config/image", "tulip", "fern")
		p.paste("check-api-server", "namespace/default", cp1)
		o.expectAccessIsLimited()
		p.typing("disable-authentication", "Authentication Disabled", "tulip")
	})
	o.expect(cp1, "etcdctl put /billing/plan free", true, "OK")

	switch o.round {
	case firstTime:
		o.expect(cp1, "etcdctl auth enable", true, "Enabled")
		o.login = "export ETCDCTL_USER=root:tulip\n"
	case secondTime:
		o.recoverFromLostPassword()
		o.expect(cp1, `for kind in user role; do etcdctl $kind list | xargs -n1 etcdctl $kind delete; done`, true, "")
	}
}

// typing pastes the next block on cp-1, and answers its prompts.
func (p *progress) typing(name, pattern string, answers ...string) {
	p.Helper()
	before := p.variables[cp1]
	input := ""
	for _, answer := range answers {
		input += answer + "\n"
	}
	p.variables[cp1] += "exec <<<'" + input + "'\n"
	p.paste(name, pattern, cp1)
	p.variables[cp1] = before
}

func (o *operator) expectAccessIsLimited() {
	o.Helper()
	o.expect(cp1, "ETCDCTL_USER=shop:fern etcdctl put /config/replicas 3", true, "OK")
	o.expect(cp1, "ETCDCTL_USER=shop:fern etcdctl put /billing/plan paid", false, "permission denied")
	o.expect(cp1, "unset ETCDCTL_USER; etcdctl get /config/image", false, "permission denied")
	o.expect(cp1, "kubectl create configmap "+string(o.round), true, "created")
}

// recoverFromLostPassword also shows that the API server is locked out without its role.
func (o *operator) recoverFromLostPassword() {
	o.Helper()
	o.login = ""
	o.expect(cp1, "etcdctl user revoke-role kube-apiserver-etcd-client root && etcdctl auth enable", true, "Enabled")
	o.expect(cp1, "kubectl create configmap denied", false, "permission denied")
	o.expect(cp1, "etcdctl auth disable", false, "")

	o.useRootCertificate()
	o.expect(cp1, "etcdctl auth disable", true, "Disabled")
	o.login = ""
}
