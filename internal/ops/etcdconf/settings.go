package etcdconf

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// add applies the first member's flags to all members, and another member's to that member where they differ. Without
// members, it leaves the size of the cluster to the caller, unless the flags list the members.
func (imp *Import) add(flags []map[string]string, members []*member) {
	imp.Flags, imp.Pairs = flags[0], []config.Pair{{Key: "preset", Value: "etcd"}}
	usable := make([]map[string]string, len(flags))
	for i := range flags {
		usable[i] = imp.sift(flags[i])
	}
	var names []string
	cluster := longestCluster(usable)
	if cluster != "" {
		imp.Pairs = append(imp.Pairs, config.Pair{Key: "initial-cluster", Value: cluster})
		names = script.AliasesOf(script.Config{Pairs: []script.Pair{{Key: "initial-cluster", Value: cluster}}})
	} else if members != nil {
		names = imp.setSize(members, flags)
	}
	for i, own := range usable {
		number := i + 1
		if name := own["name"]; names != nil && name != "" {
			number = slices.Index(names, name) + 1
		} else if names != nil && (cluster != "" || len(usable) == 1) {
			number = 0
		}
		imp.setFlags(own, usable[0], number, i == 0, cluster != "")
	}
	if imp.Tagged || imp.Version != config.Default().Version {
		imp.Pairs = append(imp.Pairs, imp.versionPair())
	}
}

func (imp *Import) versionPair() config.Pair {
	return config.Pair{Key: "version", Value: imp.Version.String()}
}

// setFlags adds one member's flags. number is 0 if the member is not in the cluster.
func (imp *Import) setFlags(flags, first map[string]string, number int, isFirst, listed bool) {
	own := string(script.MemberName(number)) + "."
	add := func(key, value string) {
		if !slices.ContainsFunc(imp.Pairs, func(p config.Pair) bool { return p.Key == key }) {
			imp.Pairs = append(imp.Pairs, config.Pair{Key: key, Value: value})
		}
	}
	for _, name := range names(flags) {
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
		if p := (config.Pair{Key: name, Value: value}); !slices.Contains(imp.Used, p) && !slices.Contains(imp.defaults, p) {
			imp.Used = append(imp.Used, p)
		}
	}
	for _, name := range names(first) { // a flag that this member lacks has etcd's default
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
