// Package etcdconf turns an operator's etcd configuration into the settings of a run. It reads static pod manifests,
// etcd's config file, systemd units, ETCD_* variables and command lines, for one member or for several.
package etcdconf

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/textfile"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// BytesMax is the longest text that Read accepts.
const BytesMax = 256 << 10

// Import is what a configuration says about a cluster.
type Import struct {
	Flags   map[string]string // of the first member, by name without dashes
	Pairs   []config.Pair     // the settings of a run
	Used    []config.Pair     // the flags that went into Pairs, in order
	Ignored []Ignored         // the others, in order

	Version      version.Etcd // that of the image if Tagged, and otherwise the default of a script
	Tagged       bool
	Experimental string // the first --experimental-* flag on a command line, without its dashes
}

// Ignored is a flag that has no effect on the run. Its value is left out, because it may be a secret.
type Ignored struct {
	Flag   string
	Reason msg.Text
}

// Read reads a configuration. It fails if the text has no flags, or if etcd would refuse to start with them.
func Read(text string) (Import, error) {
	if len(text) > BytesMax {
		return Import{}, msg.Errorf("This text is too long for a configuration. The limit is %d KiB.", BytesMax>>10)
	}
	text, err := textfile.Decode(text)
	if err != nil {
		return Import{}, err
	}
	members, err := readMembers(text)
	if err != nil {
		return Import{}, err
	}
	if len(members) == 0 {
		return Import{}, msg.Errorf("No etcd settings were found. Paste a static pod manifest, an etcd config file, " +
			"a systemd unit, ETCD_* variables or a command line.")
	}
	var imp Import
	imp.readVersion(text)
	imp.add(members)
	if err := imp.CheckVersion(imp.Version); err != nil {
		return imp, err
	}
	_, err = config.Parse(imp.Pairs)
	return imp, err
}

// FromFlags is Read for the flags of one member. The settings may be invalid as a combination.
func FromFlags(flags map[string]string) (imp Import) {
	imp.add([]map[string]string{flags})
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

// add applies the first member's flags to all members, and another member's to that member where they differ.
func (imp *Import) add(members []map[string]string) {
	imp.Flags = members[0]
	usable := make([]map[string]string, len(members))
	for i, flags := range members {
		usable[i] = imp.sift(flags)
	}
	names := imp.setMembers(members, usable)
	for i, flags := range usable {
		number := slices.Index(names, flags["name"]) + 1
		if number == 0 && names == nil {
			number = i + 1
		}
		imp.setFlags(flags, usable[0], number, i == 0, names != nil)
	}
	if imp.Version != config.Default().Version {
		imp.Pairs = append(imp.Pairs, imp.versionPair())
	}
}

func (imp *Import) versionPair() config.Pair {
	return config.Pair{Key: "version", Value: imp.Version.String()}
}

// setMembers sets the preset and the size of the cluster, and returns the names in --initial-cluster.
func (imp *Import) setMembers(members, usable []map[string]string) (names []string) {
	imp.Pairs = []config.Pair{{Key: "preset", Value: "etcd"}}
	cluster := ""
	for _, flags := range usable { // kubeadm lists only the members that existed when each one joined
		if len(flags["initial-cluster"]) > len(cluster) {
			cluster = flags["initial-cluster"]
		}
	}
	if cluster != "" {
		imp.Pairs = append(imp.Pairs, config.Pair{Key: "initial-cluster", Value: cluster})
		return script.AliasesOf(script.Config{Pairs: []script.Pair{{Key: "initial-cluster", Value: cluster}}})
	}
	first := members[0]
	if first["name"] != "" && first["initial-cluster"]+first["discovery"]+first["discovery-srv"] == "" {
		imp.Pairs = append(imp.Pairs, config.Pair{Key: "members", Value: strconv.Itoa(min(len(members), script.MembersMax))})
	}
	return nil
}

// setFlags adds one member's flags. number is 0 if the member is not in the cluster.
func (imp *Import) setFlags(flags, first map[string]string, number int, isFirst, listed bool) {
	own := string(script.MemberName(number)) + "."
	add := func(key, value string) {
		if !slices.ContainsFunc(imp.Pairs, func(p config.Pair) bool { return p.Key == key }) {
			imp.Pairs = append(imp.Pairs, config.Pair{Key: key, Value: value})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(flags)) {
		value, site := flags[name], name == "name" || strings.HasSuffix(name, "-urls")
		switch {
		case name == "initial-cluster", listed && number != 0 && (name == "name" || name == "initial-advertise-peer-urls"):
		case !site && isFirst:
			add(name, value)
		case !site && value == first[name]:
		case number == 0 || number > script.MembersMax:
			imp.ignore(name, msg.New("this member is not in --initial-cluster"))
			continue
		default:
			add(own+name, value)
		}
		if p := (config.Pair{Key: name, Value: value}); !slices.Contains(imp.Used, p) {
			imp.Used = append(imp.Used, p)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(first)) { // a flag that this member lacks has etcd's default
		if value := etcdDefault(name); flags[name] == "" && value != "" && number != 0 && number <= script.MembersMax {
			add(own+name, value)
		}
	}
}

func etcdDefault(flag string) string {
	switch flag {
	case "heartbeat-interval":
		return "100"
	case "election-timeout":
		return "1000"
	case "data-dir":
		return ""
	}
	return script.SettingOf(flag).Default
}

// sift returns the flags that the simulator can use, under their current names, and records the rest as ignored.
func (imp *Import) sift(flags map[string]string) map[string]string {
	usable := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(flags)) {
		value, s := flags[name], script.EtcdFlag(name)
		if name == "initial-cluster" {
			s = script.SettingOf(name)
		}
		if name == "feature-gates" {
			value = imp.siftGates(value)
		}
		switch {
		case imp.Version.UndefinedFlag(name) != "": // in a variable or a config file, etcd ignores it too
			imp.ignore(name, msg.New("this version of etcd no longer has it"))
		case s == nil:
			imp.ignore(name, whyIgnored(name))
		case value == "" || (value == "0" || value == "0s") && s.Least > 0 && etcdDefault(s.Key) == s.Default:
			if name != "feature-gates" {
				imp.ignore(name, msg.New("it is empty or zero, so the default applies"))
			}
		case strings.ContainsAny(value, "$%{<"):
			imp.ignore(name, msg.New("its value has a variable that the text does not define"))
		case strings.ContainsAny(value, " \t"):
			imp.ignore(name, msg.New("its value contains a space"))
		default:
			key := s.Key
			if s.Flag {
				key = "n1." + key
			}
			if err := config.Check(config.Pair{Key: key, Value: value}); err != nil {
				imp.ignore(name, reasonOf(err))
			} else {
				usable[s.Key] = value
			}
		}
	}
	return usable
}

func reasonOf(err error) msg.Text {
	var invalid *config.Error
	if errors.As(err, &invalid) {
		return msg.New("it must be %v", invalid.Wanted())
	}
	return msg.Of(err)
}

// siftGates returns the feature gates that are simulated.
func (imp *Import) siftGates(list string) string {
	var kept []string
	for gate := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' || r == ' ' }) {
		if _, err := config.Parse([]config.Pair{imp.versionPair(), {Key: "feature-gates", Value: gate}}); err == nil {
			kept = append(kept, gate)
		} else {
			name, _, _ := strings.Cut(gate, "=")
			imp.ignore("feature-gates="+name, msg.New("it is not simulated"))
		}
	}
	return strings.Join(kept, ",")
}

func (imp *Import) ignore(flag string, reason msg.Text) {
	if !slices.ContainsFunc(imp.Ignored, func(i Ignored) bool { return i.Flag == flag }) {
		imp.Ignored = append(imp.Ignored, Ignored{flag, reason})
	}
}

// whyIgnored gives the reason for a flag that the simulator does not have.
func whyIgnored(flag string) msg.Text {
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(flag, part) })
	}
	switch {
	case has("cert", "key-file", "ca-file", "tls", "cipher", "crl", "transport-security"):
		return msg.New("TLS is not simulated")
	case has("auth", "bcrypt", "password"):
		return msg.New("authentication is not simulated")
	case has("listen-"):
		return msg.New("members listen at the URLs that they advertise")
	case flag == "initial-cluster-state":
		return msg.New("a run always starts as a new cluster")
	case flag == "config-file":
		return msg.New("paste the file itself instead")
	}
	return msg.New("it is not simulated")
}
