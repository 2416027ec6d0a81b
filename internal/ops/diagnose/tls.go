package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// The forms of a TLS problem. The error says which check has failed, and where it was logged says whose certificate
// that was. The reproduction breaks the same check of the same certificate on a kubeadm cluster.

var tlsForms = slices.Concat(
	[]form{{cause: TLS, applies: quoting(" is before 2"),
		sentence: msg.Mark("Connections to etcd fail because a certificate is not valid yet."),
		explanation: msg.Mark("Either the clock of the host that checks the certificate is behind, or the clock of the " +
			"host that issued it was ahead."),
		fix: msg.Mark("Synchronize the hosts' clocks. If the certificate's start date is still in the future, " +
			"reissue it."),
		notSimulated: msg.Mark("In the simulator, all machines check certificates against the same clock.")}},
	byHolder(expire, form{applies: quoting(" is after 2", "problem: certificate has expired",
		"the certificate has expired"),
		sentence: msg.Mark("Connections to etcd fail because a certificate has expired."),
		explanation: msg.Mark("The side that logs this error is rejecting the other side's certificate. Certificates that " +
			"were issued together expire together, so check all of them.")}),
	byHolder(expire, form{applies: quoting("expired or is not yet valid", "tls: expired certificate"),
		sentence:    msg.Mark("Connections to etcd fail because of a certificate's dates."),
		explanation: msg.Mark("Either the certificate has expired, or a host's clock is wrong.")}),
	byHolder(misname, form{
		applies: quoting("does not match any of DNSNames", "certificate is valid for", "contain any IP SANs",
			"not valid for any names", "legacy Common Name"),
		sentence: msg.Mark("Connections to etcd fail because a certificate lacks a name or an address."),
		explanation: msg.Mark("A member's certificates must list the names and addresses at which others reach it, and " +
			"the address from which it connects to its peers. If the error lists another machine's names, the " +
			"certificate was probably copied from there.")}),
	byHolder(useOtherCA, form{
		applies:  quoting("unknown authority", "unknown certificate authority", "unable to get local issuer"),
		sentence: msg.Mark("Connections to etcd fail because one side does not trust the other's CA."),
		explanation: msg.Mark("Either the certificate comes from the wrong CA, or the side that checks it has the wrong " +
			"CA file. On a kubeadm node, etcd's CA is `pki/etcd/ca.crt`, not `pki/ca.crt`."),
		look: msg.Mark("Each certificate's issuer must be the CA that the other side trusts. Two CAs can have the same " +
			"name, so check with `openssl verify -CAfile CA_FILE CERT_FILE`."),
		fix: msg.Mark("Fix the CA file on the side that checks, and restart it. If that file is already right, issue " +
			"the certificate again from that CA.")}),
	byHolder(misuse, form{applies: quoting("incompatible key usage", "certificate purpose"),
		sentence: msg.Mark("Connections to etcd fail because a certificate has the wrong key usage."),
		explanation: msg.Mark("A certificate says whether it is for a server, a client or both. A member is both to its " +
			"peers, and its JSON gateway uses the server certificate as a client."),
		look: msg.Mark("To see a certificate's usages, run `openssl x509 -noout -ext extendedKeyUsage -in FILE`."),
		fix: msg.Mark("Issue the certificate again. Give server and peer certificates both `serverAuth` and " +
			"`clientAuth`, and clients `clientAuth`.")}),
	byHolder(swapKey, form{applies: quoting("does not match public key"),
		sentence:    msg.Mark("A certificate and its private key do not belong together."),
		explanation: msg.Mark("This usually means that only one of the two files was replaced, or that a flag is wrong."),
		look: msg.Mark("`openssl x509 -noout -pubkey -in CERT_FILE` and `openssl pkey -pubout -in KEY_FILE` must print " +
			"the same key."),
		fix: msg.Mark("Point the flag at the certificate's own key, or issue a new pair.")}),
	byHolder(removeFile, form{applies: citing("certificate-file"),
		sentence:    msg.Mark("A certificate or key file is missing."),
		explanation: msg.Mark("The path is wrong, the file is gone, or it is outside the container's volumes."),
		fix:         msg.Mark("Correct the path in the error, or put the file back.")}),
	[]form{
		{cause: TLS, applies: quoting("didn't provide a certificate", "certificate required"),
			scenario: wrongFlags("https://127.0.0.1:2379 --cacert ca.crt"),
			sentence: msg.Mark("etcd rejects a client that connects without a certificate."),
			explanation: msg.Mark("etcd requires one if it has `--client-cert-auth` or `--trusted-ca-file`. In its log, " +
				"`remote-addr` says where the client is."),
			fix: msg.Mark("Give the client a certificate from etcd's CA. For etcdctl, add `--cert` and `--key`. Point " +
				"health checks at `--listen-metrics-urls` instead.")},
		{cause: TLS,
			applies: quoting("does not look like a TLS handshake", "HTTP response to HTTPS", "HTTP request to an HTTPS",
				"malformed HTTP response", "wrong version number"),
			scenario:    wrongFlags("http://127.0.0.1:2379"),
			sentence:    msg.Mark("Connections to etcd fail because only one side uses TLS."),
			explanation: msg.Mark("One side's URL has `http://`, or no scheme at all, and the other's has `https://`."),
			fix: msg.Mark("Use the scheme of the member's listen URLs in every client and in the member list. A peer URL " +
				"in that list changes only with `etcdctl member update`.")},
	})

// The faults, as commands in etcd's certificate directory. FILE is a certificate without its extension.
const (
	expire     = "expire-cert $M " + etcdPKI + "/FILE.crt"
	misname    = "issue-cert FILE.crt 10.0.9.9"
	useOtherCA = "issue-cert FILE.crt 127.0.0.1 $(hostname -i) --ca /etc/kubernetes/pki/ca.crt"
	misuse     = "issue-cert FILE.crt 127.0.0.1 $(hostname -i) --usage WRONG_USAGE"
	swapKey    = "cp ../apiserver.key FILE.key"
	removeFile = "rm FILE.key"
)

const (
	etcdPKI    = "/etc/kubernetes/pki/etcd"
	rightFlags = "https://127.0.0.1:2379 --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key"
)

// byHolder returns a form for each certificate that can have a fault: a peer's, a client's or else the server's.
func byHolder(fault string, f form) []form {
	f.cause = TLS
	peer, client, server := f, f, f
	// Older versions do not name the port, but only a peer's address is ever compared with DNSNames.
	aboutPeer := quoting("peer endpoint", "peer-id", "peer URL", "does not match any of DNSNames")
	peer.applies = func(x *Finding) bool { return f.applies(x) && aboutPeer(x) }
	peer.scenario = faultyPeer(fault)
	client.applies = func(x *Finding) bool {
		return f.applies(x) && slices.ContainsFunc(x.Evidence[0].Lines, blamesClient)
	}
	client.scenario = faultyClient(fault)
	server.scenario = faultyServer(fault)

	switch fault {
	case swapKey, removeFile: // A process with such files exits at once, and leaves no connection to draw.
		return []form{server}
	case misname: // Nobody checks the names in a client's certificate.
		return []form{peer, server}
	}
	return []form{peer, client, server}
}

// blamesClient reports whether a line is about a client's certificate. An alert is about that of whoever receives it.
func blamesClient(l input.Line) bool {
	return strings.Contains(l.Text, "rejected connection") != strings.Contains(l.Text, "remote error")
}

const (
	writeFails = "expect c1.output contains deadline\n"
	goodWrite  = "etcdctl --endpoints " + rightFlags + " put /config/image v2\n"
	writeWorks = "expect c1.output == OK\n"
)

func tryWrite(flags string) string {
	return "etcdctl --endpoints " + flags + " put /config/image v2 || true\n"
}

// faultyFile breaks one of a node's certificates, and has kubeadm issue it again.
func faultyFile(fault, file, wrongUsage string) *Scenario {
	fix := "# Issue the certificate again.\nrm -f FILE.crt FILE.key; kubeadm init phase certs etcd-FILE\n"
	if fault == expire {
		fix = "kubeadm certs renew etcd-FILE\n"
	}
	fill := strings.NewReplacer("FILE", file, "WRONG_USAGE", wrongUsage)
	return &Scenario{Kubeadm: true, View: "certificates",
		Fixed:    msg.Mark("The new certificate passes every check. etcd needed no restart."),
		Fault:    fill.Replace(fault) + "\n",
		Symptom:  tryWrite(rightFlags) + writeFails,
		Fix:      fill.Replace(fix),
		Recovery: goodWrite + writeWorks}
}

func faultyServer(fault string) *Scenario {
	s := faultyFile(fault, "server", "client")
	s.Shows = msg.Mark("Here a member's server certificate fails a check, so new clients time out. " +
		"Open connections still work.")
	return s
}

func faultyClient(fault string) *Scenario {
	s := faultyFile(fault, "healthcheck-client", "server")
	s.Shows = msg.Mark("Here the member rejects etcdctl's certificate, and etcdctl times out.")
	return s
}

func faultyPeer(fault string) *Scenario {
	s := faultyFile(fault, "peer", "server")
	s.Peers = true
	s.Shows = msg.Mark("Here a member has restarted, and its peer certificate fails a check on the new connections.")
	s.Fault += "crash $M\nrun 5s\nrestart $M\nrun 10s\n"
	s.Symptom = "expect $M.leader == none\n"
	s.Recovery = "run until $M.leader != none within $WAIT\nrun 10s\n"
	if fault == misuse { // The others can still dial it, which is enough for Raft, but not for forwarding.
		const forwarded = "lease timetolive 1 --endpoint $M\nrun 2s\n"
		s.Symptom = forwarded + "expect c1.last != acknowledged\n"
		s.Recovery = "run 10s\n" + forwarded + "expect c1.last == acknowledged\n"
	}
	return s
}

func wrongFlags(flags string) *Scenario {
	return &Scenario{Kubeadm: true, View: "certificates",
		Shows:    msg.Mark("Here the member's certificates are fine, but etcdctl has the wrong flags."),
		Fixed:    msg.Mark("With https, the CA and a client certificate, etcdctl connects."),
		Fault:    tryWrite(flags),
		Symptom:  writeFails,
		Fix:      goodWrite,
		Recovery: writeWorks}
}

// anyTLSScenario is for errors that do not say which check has failed.
var anyTLSScenario = func() *Scenario {
	s := faultyServer(useOtherCA)
	s.Shows = msg.Mark("Your input does not say which check failed. As an example, this server certificate is from the " +
		"wrong CA.")
	return s
}()
