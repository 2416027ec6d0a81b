package diagnose

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// Operating systems and networks give every program the same errors. These conditions tell which are about etcd.

// mentionsEtcd reports whether a text names etcd or one of its usual ports.
func mentionsEtcd(s string) bool {
	s = strings.ReplaceAll(s, "go.etcd.io/bbolt", "") // Other programs use it too.
	return containsAny(s, "etcd", "Etcd", "ETCD", "2379", "2380", "data store connection", "bootstrap data") ||
		// The API server has few other gRPC connections, and those use Unix sockets.
		containsAny(s, "addrConn.createTransport", `desc = "transport: `) && !containsAny(s, ".sock", "unix") ||
		containsAny(s, "Unable to create storage backend", "Error creating leases", "error creating storage factory")
}

// isForeign reports whether another program has logged a line that is not about etcd. A journal has many of those, and
// some have the same errors.
func isForeign(e *input.Entry) bool {
	if !e.Server && (containsAny(e.Message, "ullImage", "pull image", "ImagePull", "[RESOLVED]", "alert: etcd") ||
		e.Program == "containerd" && !mentionsEtcd(e.Message)) {
		return true
	}
	return !e.Server && !e.Client && (e.Origin != "" || e.Foreign) && e.Level != "panic" &&
		!mentionsEtcd(e.Message) && !mentionsEtcd(e.Origin) &&
		!containsAny(e.Message, "too old", "(k3s-server)", "k3s.service: ", "larger than max", " DCS", "leader lock") &&
		!isElectionLine(e) && !isGatewayMissing(e)
}

func isAboutEtcd(e *input.Entry) bool {
	return e.Server || e.Client || mentionsEtcd(e.Message) || mentionsEtcd(e.Origin) || e.Context && isShort(e)
}

// concernsEtcd is isAboutEtcd, but also accepts an error that was pasted with nothing around it.
func concernsEtcd(e *input.Entry) bool { return isAboutEtcd(e) || isBare(e) || e.Level == "panic" }

// isShort reports whether a line is too short to name its subject, and is not about Kubernetes' own ports.
func isShort(e *input.Entry) bool {
	const longest = 200
	return len(e.Message) < longest &&
		!containsAny(e.Message, "6443", "6444", ":443", ":8443", ":1025", "Unable to connect to the server")
}

// isBare reports whether a line has no sign of any particular program: no path, no URL and no name in front.
func isBare(e *input.Entry) bool {
	name, _, _ := strings.Cut(e.Message, ": ")
	return isShort(e) && (!strings.Contains(e.Message, "/") || containsAny(e.Message, "member/", "i/o", "input/output")) &&
		(strings.Contains(name, " ") || name == e.Message || containsAny(strings.ToLower(name), "err", "tls", "x509",
			"transport", "wal", "snap", "mvcc", "auth", "client", "curl", "grpc", "reason", "raft", "member")) &&
		!containsAny(name, "Error.", ".exceptions.")
}

// isToolError reports whether etcdctl or etcdutl is complaining about its own files or flags, not about a member's.
func isToolError(e *input.Entry) bool {
	return !e.Server && (strings.HasPrefix(e.Message, "Error: ") || containsAny(e.Command, "etcdctl", "etcdutl")) &&
		!containsAny(e.Message, "rpc error", "etcdserver: ", "member/", "dial ", "data directory") &&
		containsAny(e.Message, "permission denied", "no space left", "flag", "sha256", "missing hash", "no such file")
}

func isEtcdClient(e *input.Entry) bool {
	toClientPort := strings.Contains(e.Field("error"), ":2379") || strings.Contains(e.Message, "port=2379")
	isAPIError := strings.Contains(problem(e), "etcdserver: context")
	return !isCanceled(e) && (!e.Server || toClientPort || isAPIError) && concernsEtcd(e)
}

// isEtcdProcess reports whether a line from the kernel, systemd or the kubelet is about the process that runs etcd.
func isEtcdProcess(e *input.Entry) bool {
	if containsAny(e.Message, "Killed process", "Kill process") {
		return containsAny(e.Message, "(etcd)", "(k3s-server)")
	}
	return !e.Server && (containsAny(e.Message, "etcd", "Etcd") && !strings.Contains(e.Message, "kube-apiserver") ||
		strings.Contains(e.Message, "k3s.service: ") && containsAny(e.Message, "oom", "OOM") || isStatusField(e))
}

func isAboutContainer(e *input.Entry) bool { return mentionsEtcd(e.Message) || isStatusField(e) }

// isStatusField reports whether a line is a field of a container's status, which does not name the container.
func isStatusField(e *input.Entry) bool {
	return strings.HasPrefix(strings.ToLower(strings.Trim(e.Message, `"`)), "reason") ||
		containsAny(e.Message, "Exit Code:", "exitCode:", `"OOMKilled": true`, `"OOMKilled":true`, "sandbox changed") ||
		e.Message == "OOMKilled"
}

// problem returns a line's error, or else its message.
func problem(e *input.Entry) string {
	if s := e.Field("error"); s != "" {
		return s
	}
	return e.Message
}

// isFileAccess leaves out etcd's own "permission denied", which is about roles, and its remark on a directory's mode.
func isFileAccess(e *input.Entry) bool {
	return concernsEtcd(e) && !containsAny(e.Message+e.Field("error"), "etcdserver: permission denied",
		"auth: permission denied",
		"PermissionDenied", "check file permission", "dial tcp", "publickey") &&
		containsAny(e.Message+e.Field("error"), "/", `\`, "open ", "mkdir ", "directory", "avc:")
}

// isMembersFileLimit reports whether it is a member that has run out of open files, rather than one of its clients.
func isMembersFileLimit(e *input.Entry) bool {
	return e.Server || isAboutEtcd(e) && containsAny(e.Message, "accept", "member/", "/proc/self/fd", "etcd process")
}

func isOthersFileLimit(e *input.Entry) bool {
	return concernsEtcd(e) && !isMembersFileLimit(e) && !containsAny(e.Message, "inotify", "fsnotify")
}

// isFullVolume leaves out read-only images, which are always full.
func isFullVolume(e *input.Entry) bool {
	return !containsAny(e.Message, "/dev/loop", "/dev/sr", "/snap/")
}

func isBind(e *input.Entry) bool { return concernsEtcd(e) && strings.Contains(problem(e), "bind: ") }

// isLookup leaves out the reverse lookup with which etcd checks a peer's certificate.
func isLookup(e *input.Entry) bool {
	s := problem(e)
	return concernsEtcd(e) && !containsAny(s, "DNSNames", "in-addr.arpa") &&
		(!strings.Contains(s, "lookup ") || containsAny(s, "no such host", "misbehaving", ":53", "dial tcp: lookup",
			"name resolution"))
}

// isHandshake leaves out handshakes that failed only because one side had stopped answering.
func isHandshake(e *input.Entry) bool {
	return concernsEtcd(e) && !containsAny(problem(e), "handshake failed: context", "i/o timeout",
		"operation was canceled",
		"use of closed")
}

// isCanceled reports whether a client gave up a connection that it no longer needed. The API server often does.
func isCanceled(e *input.Entry) bool {
	return containsAny(e.Message, "operation was canceled", "handshake failed: context canceled")
}

// isCorruptAlarm leaves out the names of settings.
func isCorruptAlarm(e *input.Entry) bool { return !containsAny(e.Message, "CORRUPT_", "_CORRUPT") }

func isNotV3(e *input.Entry) bool { return concernsEtcd(e) && !strings.Contains(e.Message, "/v3") }

func isMissingPath(e *input.Entry) bool { return isAboutEtcd(e) && isNotV3(e) }

func isPeerHandshake(e *input.Entry) bool {
	return isHandshake(e) && (strings.Contains(e.Message, "peer") || strings.Contains(e.Line.Text, "remote error"))
}

func isPromotion(e *input.Entry) bool {
	return e.Level != "warn" && e.Level != "error" && !soundsWrong(e.Message)
}

func isTimeout(e *input.Entry) bool { return !containsAny(problem(e), "lease not found", "auth: ") }

func isFatalLearnerCheck(e *input.Entry) bool {
	return !strings.Contains(e.Message, "configuration change") && e.Level != "warn"
}

func lacksTLSError(e *input.Entry) bool { return !containsAny(problem(e), "tls: ", "x509: ") }

func showsAuthIsOn(l input.Line) bool { return !containsAny(l.Text, "not enabled", "name not found") }
