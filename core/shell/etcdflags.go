package shell

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
)

// The flags of etcd 3.6, whether or not they are simulated. A switch takes a value only after an equals sign.
const (
	etcdSwitches = `auto-tls client-cert-auth discovery-insecure-skip-tls-verify discovery-insecure-transport
		enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof force-new-cluster
		initial-election-tick-advance memory-mlock peer-auto-tls peer-client-cert-auth
		peer-skip-client-san-verification pre-vote socket-reuse-address socket-reuse-port
		strict-reconfig-check unsafe-no-fsync version`
	etcdValueFlags = `advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention
		backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost
		bootstrap-defrag-threshold-megabytes cert-file cipher-suites client-cert-allowed-hostname
		client-cert-file client-crl-file client-key-file compact-hash-check-time compaction-batch-limit
		compaction-sleep-interval config-file corrupt-check-time cors data-dir discovery discovery-cacert
		discovery-cert discovery-dial-timeout discovery-endpoints discovery-fallback
		discovery-keepalive-time discovery-keepalive-timeout discovery-key discovery-password
		discovery-proxy discovery-request-timeout discovery-srv discovery-srv-name discovery-token
		discovery-user distributed-tracing-address distributed-tracing-instance-id
		distributed-tracing-sampling-rate distributed-tracing-service-name downgrade-check-time
		election-timeout feature-gates grpc-keepalive-interval grpc-keepalive-min-time
		grpc-keepalive-timeout heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster
		initial-cluster-state initial-cluster-token key-file listen-client-http-urls listen-client-urls
		listen-metrics-urls listen-peer-urls log-format log-level log-outputs log-rotation-config-json
		logger max-concurrent-streams max-learners max-request-bytes max-snapshots max-txn-ops max-wals
		metrics name peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file peer-client-cert-file
		peer-client-key-file peer-crl-file peer-key-file peer-trusted-ca-file quota-backend-bytes
		raft-read-timeout raft-write-timeout self-signed-cert-validity snapshot-catchup-entries
		snapshot-count tls-max-version tls-min-version trusted-ca-file v2-deprecation wal-dir
		warning-apply-duration warning-unary-request-duration watch-progress-notify-interval`
	experimentalSwitches = `compact-hash-check-enabled enable-distributed-tracing enable-lease-checkpoint
		enable-lease-checkpoint-persist initial-corrupt-check memory-mlock
		peer-skip-client-san-verification stop-grpc-service-on-defrag
		txn-mode-write-with-shared-buffer`
	experimentalValueFlags = `bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit
		compaction-sleep-interval corrupt-check-time distributed-tracing-address
		distributed-tracing-instance-id distributed-tracing-sampling-rate
		distributed-tracing-service-name downgrade-check-time snapshot-catchup-entries
		warning-apply-duration warning-unary-request-duration watch-progress-notify-interval`
)

// etcdFlagKind reports whether etcd has a flag, and whether it is a switch.
func etcdFlagKind(name string, v version.Etcd) (known, isSwitch bool) {
	if v.UndefinedFlag(name) != "" {
		return false, false
	}
	switches, others := etcdSwitches, etcdValueFlags
	if short, is := strings.CutPrefix(name, "experimental-"); is {
		name, switches, others = short, experimentalSwitches, experimentalValueFlags
	}
	isSwitch = slices.Contains(strings.Fields(switches), name)
	return isSwitch || slices.Contains(strings.Fields(others), name), isSwitch
}

// etcdArguments returns etcd's flags from its command line and its environment, or the error and the exit code with
// which etcd rejects them (etcdmain/config.go).
func etcdArguments(args []string, env Vars, v version.Etcd) (flags script.EtcdFlags, failure string, exit int) {
	set := func(name, value string) {
		if value != "" && !strings.Contains(name+value, "\n") {
			flags = flags.With(name, value)
		}
	}
	for i := 0; i < len(args); i++ {
		name, value, glued := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		switch known, isSwitch := etcdFlagKind(name, v); {
		case !strings.HasPrefix(args[i], "-"):
			return "", "failed to verify flags: " + strconv.Quote(args[i]) + " is not a valid flag", 1
		case !known && name != "help" && name != "h":
			return "", "flag provided but not defined: -" + name, exitUsage
		case glued:
		case isSwitch || !known:
			value = "true"
		case i+1 == len(args):
			return "", "flag needs an argument: -" + name, exitUsage
		default:
			i++
			value = args[i]
		}
		set(name, value)
	}
	given := flags
	for _, e := range env {
		name, ok := strings.CutPrefix(e.Name, "ETCD_")
		name = strings.ToLower(strings.ReplaceAll(name, "_", "-"))
		if ok && e.Exported && given.Get(name) != "" && name != "version" && name != "config-file" {
			return "", "conflicting environment variable is shadowed by corresponding command-line flag (either unset " +
				"environment variable or disable flag): " + e.Name, 1
		} else if ok && e.Exported && name != "version" {
			set(name, e.Value)
		}
	}
	switch state := cmp.Or(flags.Get("initial-cluster-state"), "new"); {
	case state != "new" && state != "existing":
		return "", "invalid value " + strconv.Quote(state) + " for flag -initial-cluster-state: invalid value", exitUsage
	case flags.Get("listen-client-urls") != "" && flags.Get("advertise-client-urls") == "":
		return "", "failed to verify flags: --advertise-client-urls is required when --listen-client-urls is set " +
			"explicitly", 1
	}
	return flags, "", 0
}
