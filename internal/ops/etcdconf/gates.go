package etcdconf

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
)

func splitGates(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' })
}

// simulates reports whether the simulator has a feature gate, given as NAME=VALUE.
func (imp *Import) simulates(gate string) bool {
	_, err := config.Parse([]config.Pair{imp.versionPair(), {Key: "feature-gates", Value: gate}})
	return err == nil
}

// siftGates returns the feature gates that are simulated.
func (imp *Import) siftGates(list string) string {
	var kept []string
	for _, gate := range splitGates(list) {
		if imp.simulates(gate) {
			kept = append(kept, gate)
		} else {
			name, _, _ := strings.Cut(gate, "=")
			imp.ignore("feature-gates="+name, msg.New("it is not simulated"))
		}
	}
	return strings.Join(kept, ",")
}

// checkGates adds the reasons why etcd would reject a member's feature gates.
func (imp *Import) checkGates(flags map[string]string) {
	if unresolved(flags["feature-gates"]) || !imp.has("feature-gates") {
		return
	}
	set, on := map[string]bool{}, map[string]bool{}
	for _, gate := range splitGates(flags["feature-gates"]) {
		name, value, _ := strings.Cut(gate, "=")
		var err error
		on[name], err = strconv.ParseBool(value)
		if err != nil {
			imp.refuse(msg.New("The feature gate %s must be set to true or false.", name))
		}
		set[name] = true
		if !etcdflag.HasGate(name, imp.minor) {
			imp.refuse(msg.Raw("unrecognized feature gate: " + name))
		}
	}

	// Some gates also have a flag of their own.
	for _, g := range etcdflag.Gates(0) {
		if g.Flag == "" || flags[g.Flag] == "" || !imp.has(g.Flag) {
			continue
		}
		on[g.Name] = flags[g.Flag] == "true"
		if set[g.Name] {
			imp.refuse(bothSet("--"+g.Flag, "--feature-gates="+g.Name))
		}
	}
	if on["LeaseCheckpointPersist"] && !on["LeaseCheckpoint"] && !on["AllAlpha"] {
		imp.refuse(msg.Raw("enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint"))
	}
}
