package hosts

import (
	"fmt"
	"strings"
)

// A certCase is a script that runs after testdata/certificates.sh, in bash and in the simulator alike.
type certCase struct{ name, script string }

// faultyFiles name a certificate and its key. There are none called missing.
var faultyFiles = strings.Fields(`good missing wrong-ca twin-ca self-signed chain no-chain wrong-ip wrong-dns localhost
	no-names server-only client-only expired all-wrong mismatched swapped junk`)

const (
	secureURL  = "https://127.0.0.1:2379"
	plainURL   = "http://127.0.0.1:2379"
	mutualTLS  = " --client-cert-auth --trusted-ca-file ca.crt"
	goodClient = "--cacert ca.crt --cert good.crt --key good.key"
)

func pair(format, name string) string {
	return fmt.Sprintf(" "+format+" %s.crt "+format+" %s.key", "cert", name, "key", name)
}

func clientFiles(name string) string { return pair("--%s", name) }
func serverFiles(name string) string { return pair("--%s-file", name) }
func peerFiles(name string) string {
	return pair("--peer-%s-file", name) + " --peer-client-cert-auth --peer-trusted-ca-file ca.crt"
}

// await waits until a condition holds, for long enough even on a busy machine.
func await(condition string) string {
	return "for i in $(seq 120); do " + condition + " && break; sleep 0.5; done\n"
}

// served runs some commands against a single member, and then prints its log.
func served(urls, flags string, commands ...string) string {
	return fmt.Sprintf("etcd --listen-client-urls %s --advertise-client-urls %[1]s %s 2> log &\n", urls, flags) +
		await(`grep -q -e 'published local' -e fatal -e 'failed: ' log`) + "sleep 1\n" +
		"if kill -0 $! 2> /dev/null; then\n" + strings.Join(commands, "\n") + "\nfi\nsleep 1; echo == log; cat log\n"
}

// unraced runs a client. One whose certificate is rejected may write to the closed connection before it has read the
// alert, and then reports that failure instead. The simulator always reports the alert, so such a run is repeated.
func unraced(program, args string) string {
	return "echo == " + program + "\nfor i in $(seq 100); do " + program + " " + args + " > out 2>&1; code=$?\n" +
		"grep -qiE 'broken pipe|reset by peer|curl: .(55|16|92)' out || break; echo '" + racedNote + "'; done\n" +
		"cat out; echo; echo exit $code"
}

// racedNote is printed for each repetition, so that they can be counted. A summary leaves out notes.
const racedNote = "note: repeated"

func etcdctl(url, args string) string {
	return unraced("etcdctl", "--command-timeout 2s --endpoints "+url+" "+args)
}

func curl(args string) string { return unraced("curl", "-sS -m 9 "+args) }

func connect(url, flags string) string {
	return etcdctl(url, flags+" put door open") + "\n" + curl(flags+" "+url+"/health")
}

func clientCases() (list []certCase) {
	good, live := serverFiles("good"), serverFiles("live")
	usual := connect(secureURL, goodClient)
	anonymous := connect(secureURL, "--cacert ca.crt")
	for _, name := range faultyFiles {
		list = append(list,
			certCase{"client " + name,
				served(secureURL, good+mutualTLS, connect(secureURL, "--cacert ca.crt"+clientFiles(name)))},
			certCase{"server " + name, served(secureURL, serverFiles(name)+mutualTLS, usual)})
	}
	for _, ca := range strings.Fields("missing.crt other.crt bundle.crt junk.crt good.crt ca.key") {
		list = append(list,
			certCase{"client trusts " + ca, served(secureURL, good, connect(secureURL, "--cacert "+ca))},
			certCase{"server trusts " + ca, served(secureURL, good+" --trusted-ca-file "+ca, usual)})
	}
	for _, name := range strings.Fields("good localhost no-names wrong-dns") {
		list = append(list, certCase{"server " + name + " by name",
			served(secureURL, serverFiles(name), connect("https://localhost:2379", goodClient))})
	}

	gateway := curl(goodClient + " -o /dev/null -w '%{http_code}' -d '{\"key\":\"YQ==\"}' " + secureURL + "/v3/kv/range")
	root := "--cacert ca.crt" + clientFiles("root")
	identities := []string{etcdctl(secureURL, root+" user add root --no-password"),
		etcdctl(secureURL, root+" user grant-role root root"), etcdctl(secureURL, root+" auth enable"),
		connect(secureURL, root), usual, gateway}
	return append(list, []certCase{
		{"client without a certificate", served(secureURL, good+mutualTLS, anonymous)},
		{"client without a CA", served(secureURL, good, connect(secureURL, ""))},
		{"a CA alone requires certificates", served(secureURL, good+" --trusted-ca-file ca.crt", anonymous)},
		{"client-cert-auth without a CA", served(secureURL, good+" --client-cert-auth", usual)},
		{"server without a key", served(secureURL, "--cert-file good.crt", usual)},
		{"expired CA", served(secureURL, serverFiles("old-ca"), connect(secureURL, "--cacert bundle.crt"))},
		{"http to https", served(secureURL, good, connect(plainURL, goodClient))},
		{"https to http", served(plainURL, good+mutualTLS, usual, connect(plainURL, ""))},
		{"both on one port", served(plainURL+","+secureURL, good+mutualTLS, usual, connect(plainURL, ""))},
		{"no scheme", served(secureURL, good, etcdctl("127.0.0.1:2379", goodClient+" get a"),
			etcdctl("127.0.0.1:2379", "get a"), etcdctl("127.0.0.1:2379", "--insecure-transport=false get a"))},
		{"other commands", served(secureURL, good, etcdctl(secureURL, "endpoint health"),
			etcdctl(secureURL, "endpoint status"), etcdctl(secureURL, "snapshot save s.db"),
			etcdctl(secureURL, "--user a:b get a"))},
		{"auto-tls", served(secureURL, "--auto-tls"+mutualTLS, connect(secureURL, ""), curl("-k "+secureURL+"/health"),
			etcdctl(secureURL, "--insecure-skip-tls-verify put a 1"),
			connect(secureURL, "--cacert default.etcd/fixtures/client/cert.pem"))},
		{"allowed hostname", served(secureURL, good+mutualTLS+" --client-cert-allowed-hostname localhost", usual,
			connect(secureURL, "--cacert ca.crt"+clientFiles("localhost")))},
		{"certificates are reread", served(secureURL, live, usual, replace("expired"), usual, "rm live.key", usual,
			replace("good"), usual)},
		{"the CA is not reread", served(secureURL, good+" --trusted-ca-file live-ca.crt", "cp other.crt live-ca.crt", usual)},
		{"an open watch survives", served(secureURL+",http://127.0.0.1:2479", live,
			"etcdctl --endpoints "+secureURL+" --cacert ca.crt watch door --rev 1 > seen &", usual,
			await("grep -q open seen"), replace("expired"), usual, etcdctl("127.0.0.1:2479", "put door shut"),
			await("grep -q shut seen"), "echo == watch; cat seen")},
		{"gateway with a server-only certificate", served(secureURL, serverFiles("server-only")+mutualTLS, gateway)},
		{"common name as the user", served(secureURL, good+mutualTLS, identities...)},
		{"common name without client-cert-auth", served(secureURL, good+" --trusted-ca-file ca.crt", identities...)},
	}...)
}

func replace(name string) string {
	return fmt.Sprintf("cp %s.crt new.crt; cp %[1]s.key new.key; mv new.crt live.crt; mv new.key live.key\n", name)
}

// peer starts one of three members, whose clients need no TLS. Later flags override earlier ones.
func peer(n int, scheme, flags string) string {
	return fmt.Sprintf("etcd --name m%d --listen-client-urls http://127.0.0.1:%[1]d379 "+
		"--advertise-client-urls http://127.0.0.1:%[1]d379 --listen-peer-urls %[2]s://127.0.0.1:%[1]d380 "+
		"--initial-advertise-peer-urls %[2]s://127.0.0.1:%[1]d380 --initial-cluster "+
		"m1=%[2]s://127.0.0.1:1380,m2=%[2]s://127.0.0.1:2380,m3=%[2]s://127.0.0.1:3380 %[3]s 2> log%[1]d &\n",
		n, scheme, flags)
}

// lookAtPeers waits for a few rounds of probes, writes through the third member, and prints the logs. The rounds count
// from when that member starts or fails, which takes many seconds on a busy machine.
var lookAtPeers = await("grep -q -e 'starting local member' -e fatal -e 'failed: ' log3") + "sleep 16\n" +
	etcdctl("127.0.0.1:3379", "put door open") +
	"\necho == the others; cat log1 log2; echo == the third; cat log3\n"

// trio starts two members that agree with each other, and then a third.
func trio(scheme, others, third string) string {
	return peer(1, scheme, others) + peer(2, scheme, others) + await("grep -q 'published local' log1") +
		peer(3, scheme, third)
}

func peerCases() (list []certCase) {
	good := peerFiles("good")
	add := func(name, script string) { list = append(list, certCase{"peer " + name, script + lookAtPeers}) }
	for _, name := range faultyFiles {
		add(name, trio("https", good, peerFiles(name)))
	}
	add("trusts another CA", trio("https", good, good+" --peer-trusted-ca-file other.crt"))
	add("https to http", trio("https", good, good+" --listen-peer-urls http://127.0.0.1:3380"))
	add("http to https", trio("http", "", good+" --listen-peer-urls https://127.0.0.1:3380"))
	add("without a certificate", trio("https", good,
		"--peer-trusted-ca-file ca.crt --listen-peer-urls http://127.0.0.1:3380"))
	add("auto-tls", trio("https", "--peer-auto-tls", "--peer-auto-tls"))
	add("auto-tls among others", trio("https", good, "--peer-auto-tls"))
	add("allowed CN", trio("https", good+" --peer-cert-allowed-cn good", peerFiles("root")))
	add("skips the source check", trio("https", good+" --peer-skip-client-san-verification", peerFiles("wrong-ip")))
	add("with two certificates",
		trio("https", good, peerFiles("server-only")+pair("--peer-client-%s-file", "client-only")))
	// The others may or may not dial or probe it in the moment before it exits.
	add("joins with the wrong CA", trio("https", good, peerFiles("wrong-ca")+" --initial-cluster-state existing")+
		"wait $!; sed -i '/rejected connection/d' log3\n"+
		"sed -i -e '/prober detected/d' -e '/failed to reach the peer URL/d' log1 log2\n")
	forwarded := unraced("timeout", "5 etcdctl --endpoints 127.0.0.1:3379 lease timetolive 1") + "\n"
	for _, name := range []string{"server-only", "client-only"} {
		add(name+" forwards", trio("https", good, peerFiles(name))+await("grep -q 'published local' log3")+forwarded)
	}

	expires := trio("https", good, peerFiles("live")) + await("grep -q 'published local' log3") + "sleep 12\n" +
		replace("expired")
	restarts := expires + "kill -9 $!; wait $! 2> /dev/null\n" + peer(3, "https", peerFiles("live"))
	add("expires while running", expires+"sleep 30\n"+forwarded)
	add("expires and restarts", restarts+"sleep 30\n")
	add("is renewed", restarts+"sleep 45\n"+replace("good"))
	return list
}
