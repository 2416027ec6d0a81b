//go:build runbook && linux

package runbook

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// issueCertificate returns a command that has etcd's CA sign a new key. The files' names begin with a path.
func issueCertificate(path, subject string) string {
	return fmt.Sprintf("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj %s "+
		"-keyout %[2]s.key -out %[2]s.crt -CA %[3]sca.crt -CAkey %[3]sca.key", subject, path, pki)
}

// nameCertificates gives each host's server certificate the host's name, as kubeadm does.
func (o *operator) nameCertificates() {
	for _, h := range hosts {
		o.expect(h, issueCertificate(pki+"server", "/CN="+h.name())+
			" -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1,IP:"+h.address(), true, "")
	}
}

// authenticationScenario starts without users, except the second time, when authentication is already on.
func authenticationScenario(o *operator) {
	const apiServer = "/etc/kubernetes/pki/apiserver-etcd-client"
	if o.round == firstTime {
		o.nameCertificates()
		o.expect(cp1, issueCertificate(apiServer, "/O=system:masters/CN=kube-apiserver-etcd-client"), true, "")
		o.expect(cp1, issueCertificate(pki+"healthcheck-client", "/CN=kube-etcd-healthcheck-client/O=system:masters"),
			true, "") // Older versions of kubeadm add the organization.
		o.forKubernetes().startAPIServer("--etcd-certfile="+apiServer+".crt", "--etcd-keyfile="+apiServer+".key")
	}

	o.follow(&runbook.EnableAuthentication, func(p *progress) {
		p.createUsers()
		p.grantRootToEtcdctl()
		p.paste("kubernetes-users", "granted to user kube-apiserver-etcd-client\n(?s).*healthcheck-client\n", cp1)
		p.switchOn()
		p.paste("check-api-server", "namespace/default", cp1)
		p.paste("backup", "Snapshot saved", hosts...)
	})
	o.expectAccessIsLimited()
	o.expect(cp1, "kubectl create configmap "+string(o.round), true, "created")

	if o.round == secondTime {
		o.recoverFromLostPassword()
		o.expect(cp1, `for kind in user role; do etcdctl $kind list | xargs -n1 etcdctl $kind delete; done`, true, "")
	}
}

func (p *progress) createUsers() {
	p.Helper()
	p.paste("backup", "Snapshot saved", cp1)
	p.typing("create-root", "granted to user root", "tulip", "tulip")
	p.paste("user-values", "", cp1)
	p.typing("create-user", "granted to user shop(?s).*prefix /config/", "fern", "fern")
}

// grantRootToEtcdctl compares only the first host's output with the guide's, because the others find the user there.
func (p *progress) grantRootToEtcdctl() {
	p.Helper()
	const granted = "granted to user kube-etcd-healthcheck-client\n$"
	p.paste("backup-user", granted, cp1)
	for _, h := range hosts[1:] {
		p.expect(h, runbook.Join("backup-user").Text, true, granted)
	}
}

func (p *progress) switchOn() {
	p.Helper()
	p.byHand("", nothing)
	if p.round != firstTime { // That round compares what the block prints when it does turn authentication on.
		p.expect(cp1, answering("moss")+runbook.Join("enable-authentication").Text, false, "authentication failed")
	}
	p.typing("enable-authentication", "Roles: root", "tulip")
	p.expect(cp1, answering("moss")+runbook.Join("check-logins").Text, false, "authentication failed")
	p.typing("check-logins", "/config/image", "fern")
}

// answering returns a line after which a shell's prompts get some answers.
func answering(answers ...string) string { return "exec <<<'" + strings.Join(answers, "\n") + "\n'\n" }

// typing pastes the next block on cp-1, and answers its prompts.
func (p *progress) typing(name, pattern string, answers ...string) {
	p.Helper()
	before := p.variables[cp1]
	p.variables[cp1] += answering(answers...)
	p.paste(name, pattern, cp1)
	p.variables[cp1] = before
}

func (o *operator) expectAccessIsLimited() {
	o.Helper()
	o.expect(cp1, "ETCDCTL_USER=shop:fern etcdctl put /config/replicas 3", true, "OK")
	o.expect(cp1, "ETCDCTL_USER=shop:fern etcdctl put /billing/plan paid", false, "permission denied")
	o.expect(cp1, withCertificate("stranger")+"etcdctl get /config/image", false, "permission denied")
	for _, h := range hosts {
		o.expect(h, "etcdctl user get "+h.name(), false, "user name not found")
		o.expect(h, withServerCertificate+"etcdctl get /config/image", false, "permission denied")
	}
}

const withServerCertificate = "ETCDCTL_CERT=" + pki + "server.crt ETCDCTL_KEY=" + pki + "server.key\n"

// withCertificate returns lines after which etcdctl has only a new certificate with a common name.
func withCertificate(name string) string {
	return issueCertificate("client", "/CN="+name) + " 2>/dev/null\n" +
		"unset ETCDCTL_USER; ETCDCTL_CERT=client.crt ETCDCTL_KEY=client.key\n"
}

// recoverFromLostPassword also shows that the API server is locked out without its role.
func (o *operator) recoverFromLostPassword() {
	o.Helper()
	o.expect(cp1, "etcdctl user revoke-role kube-apiserver-etcd-client root", true, "revoked")
	o.expect(cp1, "kubectl create configmap denied", false, "permission denied")
	o.expect(cp1, withCertificate("stranger")+"etcdctl auth disable", false, "")
	o.expect(cp1, "etcdctl auth disable", true, "Disabled")
}

func TestAuthenticationWithCertificates(t *testing.T) {
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.nameCertificates()
		o.follow(runbook.EnableAuthentication.WithoutKubernetes(), func(p *progress) {
			p.createUsers()
			p.createCertificateUser()
			p.grantRootToEtcdctl()
			p.switchOn()
			p.paste("backup", "Snapshot saved", hosts...)
		})
		o.expectAccessIsLimited()
		o.expect(cp1, withCertificate("system:orders")+"etcdctl put /orders/1 new", true, "OK")
		o.expect(cp1, withCertificate("system:orders")+"etcdctl get /config/image", false, "permission denied")
		o.expect(cp1, ordersValues+runbook.Join("check-logins").Text, true, "has no password")

		o.undo("disable-authentication", &runbook.EnableAuthentication, cp1, answering("tulip"), "Disabled")
		o.expect(cp1, withCertificate("stranger")+"etcdctl put /billing/plan free", true, "OK")
	})
}

// etcd's JSON gateway connects with the server certificate, so other clients could use any role that its name has.
func TestAuthenticationRefusesTheServerCertificate(t *testing.T) {
	onReal(t, func(t *testing.T, c *realCluster) {
		o, grant := newOperator(t, c), runbook.Join("backup-user").Text
		o.nameCertificates()

		// As with a configuration file, the command line of cp-2 doesn't say where its certificate is.
		o.stop(cp2)
		args := slices.DeleteFunc(etcdCommand(cp2), func(s string) bool { return strings.HasPrefix(s, "--cert-file") })
		c.running[cp2] = c.background(cp2, append([]string{"env", "ETCD_CERT_FILE=" + pki + "server.crt"}, args...)...)
		o.awaitHealth()

		for _, h := range []host{cp1, cp2} {
			refusal := "^" + h.name() + " is the name in etcd's server certificate(?s).*Set ETCDCTL_CERT"
			o.expect(h, withServerCertificate+grant, false, refusal)
			o.expect(h, withCertificate(h.name())+grant, false, refusal)
		}
		// If the block can't tell what etcd serves, it must not assume that the names differ.
		o.expect(cp2, strings.Replace(grant, "127.0.0.1:2379", "127.0.0.1:2378", 1), false, "Cannot read")
		o.expect(cp1, "etcdctl user list", true, "^$")

		// Step 4 creates such a user for an application that has borrowed the server certificate.
		o.expect(cp1, ordersValues+"APP_USER=cp-1\n"+runbook.Join("create-user").Text, true, "granted to user cp-1")
		o.expect(cp1, grant, false, "^cp-1 is a user, but also")
		o.expect(cp1, "etcdctl user delete cp-1", true, "deleted")

		// A server certificate needs no common name.
		o.expect(cp2, issueCertificate(pki+"server", "/O=etcd")+" -addext subjectAltName=IP:127.0.0.1,IP:"+cp2.address(),
			true, "")
		o.expect(cp2, grant, true, "granted")
	})
}

// ordersValues are those of an application with a certificate. Nothing is typed at any prompt.
const ordersValues = "APP_USER=system:orders APP_PREFIX=/orders/ APP_LOGIN=certificate; exec </dev/null\n"

func (o *operator) createCertificateUser() {
	o.Helper()
	create := runbook.Join("create-user").Text
	o.expect(cp1, ordersValues+"APP_LOGIN=password\n"+create, false, "colon")
	o.expect(cp1, ordersValues+"APP_LOGIN=cert\n"+create, false, "Set APP_LOGIN")
	o.expect(cp1, ordersValues+create, true, "granted to user system:orders")
	o.expect(cp1, "etcdctl user list", true, "^root\nshop\nsystem:orders\n$")
	o.expect(cp1, withCertificate("system:orders")+runbook.Join("backup-user").Text, false, "application's user")
}

// A follower forwards a promotion to the leader with the caller's token, and a certificate's user has none.
func TestPromoteThroughAFollowerWithACertificate(t *testing.T) {
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.expect(cp1, runbook.Join("backup-user").Text+"\netcdctl user add root:tulip && etcdctl auth enable", true, "")
		o.settle()
		o.wipe(cp3)
		o.variables[cp1] = runbook.Join("member-values").Text + "\n"
		o.variables[cp2] = o.variables[cp1]
		out := o.eventually(cp1, runbook.Join("add-again").Text)
		members := regexp.MustCompile(`ETCD_INITIAL_CLUSTER="(.*)"`).FindStringSubmatch(out)[1]
		o.start(cp3, "--initial-cluster="+members, "--initial-cluster-state=existing")
		o.status(cp3)

		follower := cp1
		if o.leader() == cp1 {
			follower = cp2
		}
		impatient := strings.Replace(runbook.Join("promote").Text, "seq 120", "seq 6", 1)
		o.expect(follower, impatient, true, threeHealthy)
	})
}

// With TLS for the server alone, only a password identifies a client.
func TestAuthenticationWithPasswords(t *testing.T) {
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c, "--client-cert-auth=false", "--trusted-ca-file=")
		o.follow(runbook.EnableAuthentication.WithoutKubernetes(), func(p *progress) {
			p.createUsers()
			o.login = "unset ETCDCTL_CERT ETCDCTL_KEY\n"
			p.paste("backup-user", "need a password", hosts...)

			// A job that is given the password now has to keep working until the switch.
			job := "export ETCDCTL_USER=root:tulip\n"
			o.expect(cp1, job+runbook.Join("backup").Text, true, "Snapshot saved")
			p.switchOn()
			o.expect(cp1, runbook.Join("backup").Text, false, "user name is empty")
			o.login += job
			p.paste("backup", "Snapshot saved", hosts...)
		})
	})
}
