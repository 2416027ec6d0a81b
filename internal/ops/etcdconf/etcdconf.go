// Package etcdconf turns an operator's etcd configuration into the settings of a run. It reads static pod manifests,
// workloads, Compose files, etcd's config file, systemd units, ETCD_* variables, command lines and the configurations
// of installers such as kubeadm and k3s, for one member or for several.
package etcdconf

import (
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/redact"
	"github.com/etcdscope/etcdscope/internal/base/textfile"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// BytesMax is the longest text that Read accepts.
const BytesMax = 256 << 10

// Import is what a configuration says about a cluster.
type Import struct {
	Flags   map[string]string // those that take effect on the first member, by name without dashes
	Pairs   []config.Pair     // the settings of a run
	Used    []config.Pair     // the flags that went into Pairs, in order
	Ignored []Ignored         // the others, in order

	Notes    []msg.Text // what was assumed where the text does not say
	Refusals []msg.Text // why etcd would not start: etcd's own error, or a sentence that says what to change

	Version      version.Etcd // that of the image if Tagged, and otherwise the latest that has the flags
	Tagged       bool
	Experimental string // the first --experimental-* flag on a command line, without its dashes

	failed    bool          // one of the Refusals prevents the import
	undefined []string      // the flags on a command line that etcd does not have
	minor     int64         // the real minor version if Tagged, such as 4 for etcd 3.4, and otherwise 0
	defaults  []config.Pair // the flags that the text does not give, but its version or its installer does
}

// Ignored is a flag that has no effect on the run. Its value is left out, because it may be a secret.
type Ignored struct {
	Flag   string
	Reason msg.Text
}

// Read reads a configuration. It fails if the text has no flags, if a setting is both a flag and a variable, or if etcd
// rejects the quota, the timers, the compaction or an experimental flag. The Import is complete even then. Other
// reasons why etcd would not start are only listed in Refusals, because the text may be a fragment, or meant for a
// fork.
func Read(text string) (Import, error) {
	if len(text) > BytesMax {
		return Import{}, msg.Errorf("This text is too long for a configuration. The limit is %d KiB.", BytesMax>>10)
	}
	text, err := textfile.Decode(text)
	if err != nil {
		return Import{}, err
	}
	text = redact.Text(text)
	members, notes, err := readMembers(text)
	if err != nil && len(members) > 0 {
		return Import{Flags: members[0].flags()}, err
	} else if err != nil {
		return Import{}, err
	}
	if len(members) == 0 {
		return Import{}, msg.Errorf("No etcd settings were found. Paste a static pod manifest, an etcd config file, " +
			"a systemd unit, ETCD_* variables or a command line.")
	}
	imp := Import{Notes: notes}
	imp.readVersion(text, members)
	flags := make([]map[string]string, len(members))
	for i, m := range members {
		flags[i] = imp.resolve(m)
		imp.check(m, flags[i])
	}
	imp.add(flags, members)
	if imp.failed || len(imp.Refusals) > 0 && imp.Tagged && imp.CheckVersion(imp.Version) != nil {
		return imp, msg.Errorf("etcd would not start with this configuration: %v", msg.Join(imp.Refusals, " | "))
	}
	_, err = config.Parse(imp.Pairs)
	return imp, err
}

// resolve returns the flags that a member runs with, including the defaults that differ from the simulator's.
func (imp *Import) resolve(m *member) map[string]string {
	flags := m.flags()
	if m.usesFile() {
		for _, name := range names(m.given()) {
			if name != "config-file" {
				imp.ignore(name, msg.New("etcd ignores flags and variables when it has a config file"))
			}
		}
		if len(m.file) == 0 {
			imp.note(msg.New("etcd reads all its settings from a config file that is not in the text, so defaults are " +
				"assumed. Paste that file instead."))
		}
	}
	normalize(flags)
	imp.addDefaults(m, flags)
	return flags
}

// FromFlags is Read for the flags of one member, except that it assumes no size and no defaults, and does not check
// whether etcd would start. The settings may be invalid as a combination.
func FromFlags(flags map[string]string) (imp Import) {
	imp.Version = latestFor(strings.Join(slices.Collect(maps.Keys(flags)), "\n"))
	flags = maps.Clone(flags)
	normalize(flags)
	imp.add([]map[string]string{flags}, nil)
	return imp
}

// CheckVersion fails if a version of etcd would not start with the command line.
func (imp Import) CheckVersion(v version.Etcd) error {
	if undefined := v.UndefinedFlag(imp.Experimental); undefined != "" {
		return msg.Errorf("etcd %v has no experimental flags, and exits with: %s", v, undefined)
	}
	return nil
}

// Line returns the settings as the first line of a script.
func (imp Import) Line() string {
	var line script.Config
	for _, p := range imp.Pairs {
		line.Pairs = append(line.Pairs, script.Pair{Key: p.Key, Value: p.Value})
	}
	return line.String()
}

// note adds a note, once.
func (imp *Import) note(text msg.Text) {
	if !slices.ContainsFunc(imp.Notes, func(t msg.Text) bool { return t.String() == text.String() }) {
		imp.Notes = append(imp.Notes, text)
	}
}
