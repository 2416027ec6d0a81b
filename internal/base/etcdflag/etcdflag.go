// Package etcdflag lists the command-line flags that each version of etcd has.
package etcdflag

import (
	"slices"
	"strings"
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

// How the other versions differ from 3.6. Patch releases of 3.4 have added flags of 3.5, so the two share a list.
const (
	removedSwitches = `debug enable-v2`
	removedIn36     = removedSwitches + ` experimental-backend-bbolt-freelist-type experimental-enable-v2v3 log-output
		log-package-levels proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval
		proxy-write-timeout`
	addedIn36 = `bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit
		compaction-sleep-interval corrupt-check-time discovery-cacert discovery-cert discovery-dial-timeout
		discovery-endpoints discovery-insecure-skip-tls-verify discovery-insecure-transport discovery-keepalive-time
		discovery-keepalive-timeout discovery-key discovery-password discovery-request-timeout discovery-token
		discovery-user distributed-tracing-address distributed-tracing-instance-id distributed-tracing-sampling-rate
		distributed-tracing-service-name downgrade-check-time enable-distributed-tracing
		experimental-warning-unary-request-duration feature-gates log-format max-learners memory-mlock
		peer-skip-client-san-verification snapshot-catchup-entries warning-apply-duration
		warning-unary-request-duration watch-progress-notify-interval`
	removedIn37 = `discovery discovery-proxy` // and every experimental flag
)

// Lookup reports whether etcd 3.minor has a flag, and whether the flag is a switch. The name has no leading dashes.
// A minor of 0 stands for any version since 3.4.
func Lookup(name string, minor int64) (known, isSwitch bool) {
	short, experimental := strings.CutPrefix(name, "experimental-")
	switch {
	case in(removedIn36, name):
		return minor < 6, in(removedSwitches, name)
	case experimental:
		isSwitch = in(experimentalSwitches, short)
		known = minor < 7 && (isSwitch || in(experimentalValueFlags, short))
	default:
		isSwitch = in(etcdSwitches, name)
		known = isSwitch || in(etcdValueFlags, name)
	}
	missing := minor > 0 && minor < 6 && in(addedIn36, name) || minor >= 7 && in(removedIn37, name)
	return known && !missing, isSwitch
}

// in reports whether a name is one of the words of a list. Starting a member asks this thousands of times, so it does
// not split the list.
func in(list, name string) bool {
	if name == "" || strings.ContainsAny(name, " \t\n") {
		return false
	}
	isBoundary := func(i int) bool { return i < 0 || i == len(list) || list[i] <= ' ' }
	for from := 0; ; {
		offset := strings.Index(list[from:], name)
		if offset < 0 {
			return false
		}
		start := from + offset
		from = start + len(name)
		if isBoundary(start-1) && isBoundary(from) {
			return true
		}
	}
}

// Names returns the flags of etcd 3.minor in alphabetical order, for 3.6 and later.
func Names(minor int64) []string {
	names := strings.Fields(etcdSwitches + " " + etcdValueFlags)
	for name := range strings.FieldsSeq(experimentalSwitches + " " + experimentalValueFlags) {
		names = append(names, "experimental-"+name)
	}
	slices.Sort(names)
	return slices.DeleteFunc(names, func(name string) bool {
		known, _ := Lookup(name, minor)
		return !known
	})
}

// Obsolete reports whether a flag is from etcd's earliest versions, and is still accepted but has no effect.
func Obsolete(name string) bool {
	return in(`cluster-active-size cluster-remove-delay cluster-sync-interval config force max-result-buffer
		max-retry-attempts peer-election-timeout peer-heartbeat-interval retry-interval snapshot v vv`, name)
}

// Variable returns the environment variable that sets a flag.
func Variable(name string) string {
	return "ETCD_" + strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
}

// IsTLS reports whether a flag, or a key of the config file, is about certificates.
func IsTLS(name string) bool {
	return slices.ContainsFunc(strings.Fields("cert key-file ca-file tls cipher crl -san- transport-security"),
		func(part string) bool { return strings.Contains(name, part) })
}
