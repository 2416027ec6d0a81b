package launch

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// support is what the simulator does with a flag whose value is not the default.
type support uint8

const (
	placing      support = iota // it decides who the member is, and where it runs
	tuning                      // it is one of the simulator's settings
	certificates                // it takes effect only under hosts=
	revocation                  // it is refused under hosts=
	inert                       // it changes nothing about what the cluster does here, which a note says
	refused
)

const (
	placingFlags = `advertise-client-urls config-file data-dir enable-grpc-gateway force-new-cluster
		initial-advertise-peer-urls initial-cluster initial-cluster-state listen-client-urls listen-metrics-urls
		listen-peer-urls name version`
	inertFlags = `backend-bbolt-freelist-type bcrypt-cost cors downgrade-check-time enable-log-rotation enable-pprof
		grpc-keepalive-interval grpc-keepalive-timeout log-format log-level log-outputs log-rotation-config-json logger
		max-snapshots max-wals memory-mlock metrics socket-reuse-address v2-deprecation
		cipher-suites tls-max-version tls-min-version`
)

func in(list, name string) bool { return slices.Contains(strings.Fields(list), name) }

func supportOf(flag string) support {
	current := strings.TrimPrefix(flag, "experimental-")
	switch {
	case in(placingFlags, flag):
		return placing
	case script.EtcdFlag(flag) != nil || in(simulatedGates, etcdflag.GateOf(flag)):
		return tuning
	case strings.HasPrefix(flag, "discovery"):
		return refused
	case strings.HasSuffix(flag, "crl-file"):
		return revocation
	case etcdflag.IsTLS(flag) && !in(inertFlags, flag):
		return certificates
	case in(inertFlags, current) || strings.Contains(flag, "distributed-tracing"):
		return inert
	}
	return refused
}

// changed returns the flags of one kind that have a value other than their default.
func (o *Options) changed(kind support) (names []string) {
	for name, value := range o.Given.All() {
		if supportOf(name) == kind && value != "" && o.Get(name) != etcdflag.Default(name) {
			names = append(names, name)
		}
	}
	return names
}

// Unsupported refuses the first flag that would change the outcome and is not simulated. It returns nil if none does.
func (o *Options) Unsupported() *Exit {
	if names := o.changed(refused); names != nil {
		if names[0] == "auth-token" {
			return Refused("JWT, or any --auth-token but simple,", "Leave the flag out to use simple tokens.")
		}
		if strings.HasPrefix(names[0], "discovery") {
			return Refused("etcd --"+names[0], "List the members with --initial-cluster.")
		}
		return Refused("etcd --"+names[0], "Leave it out. To see which flags are simulated, run: etcd --help")
	}

	for _, name := range []string{"advertise-client-urls", "initial-advertise-peer-urls", "initial-cluster-token",
		"listen-client-urls", "listen-peer-urls", "name"} {
		if o.Get(name) == "" {
			return Refused("an empty --"+name, "If its value is a variable, check that the variable is set.")
		}
	}
	_, exit := o.gates()
	return exit
}

// Tuning returns the simulator's settings for the flags, apart from those that place the member.
func (o *Options) Tuning() (flags script.EtcdFlags) {
	for _, name := range append(o.changed(tuning), "heartbeat-interval", "election-timeout") {
		if name != "feature-gates" && etcdflag.GateOf(name) == "" && name != "auto-compaction-retention" {
			flags = flags.With(script.EtcdFlag(name).Key, o.Get(name))
		}
	}
	if retention, err := o.retention(); err == nil && retention != "0" {
		flags = flags.With("auto-compaction-retention", retention)
	}
	if gates, _ := o.gates(); gates != "" { // Unsupported reports the error.
		flags = flags.With("feature-gates", gates)
	}
	return flags
}

// Notes say which of the flags have no effect, in a run with hosts= or without.
func (o *Options) Notes(onMachines bool) (notes []msg.Text) {
	if onMachines {
		notes = o.tlsNotes()
	} else if o.changed(certificates) != nil || o.changed(revocation) != nil {
		notes = append(notes, unsupported.Credentials())
	}
	if names := o.changed(inert); names != nil {
		notes = append(notes, msg.New("Accepted, but without effect in the simulator: %s", "--"+strings.Join(names, ", --")))
	}
	if slices.Contains(o.Unused, "ETCD_ENABLE_V2") || slices.Contains(o.Unused, "enable-v2") {
		notes = append(notes, msg.New("etcd 3.6 removed the v2 API, so clients have to use v3"))
	}
	if o.Unused != nil {
		notes = append(notes, msg.New("Ignored, as by the real etcd %s: %s", o.Version.String(),
			strings.Join(o.Unused, ", ")))
	}
	return notes
}
