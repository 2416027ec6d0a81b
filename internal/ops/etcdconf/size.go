package etcdconf

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

const (
	assumedSize = 3   // where the text does not give the size
	replicasMax = 100 // bounds the counts in a text, far above what can be simulated
)

// longestCluster returns the longest --initial-cluster. kubeadm lists only the members that existed when each joined.
func longestCluster(members []map[string]string) (cluster string) {
	for _, flags := range members {
		if len(flags["initial-cluster"]) > len(cluster) {
			cluster = flags["initial-cluster"]
		}
	}
	return cluster
}

// listedNames returns the names in an --initial-cluster whose URLs may be unusable, or nil if even they are hidden.
func listedNames(cluster string) (list []string) {
	for entry := range strings.SplitSeq(strings.Trim(cluster, ", "), ",") {
		name, _, ok := strings.Cut(strings.TrimSpace(entry), "=")
		isTemplateLoop := strings.Contains(entry, "{{") && strings.Contains(entry, "range")
		if !ok || isTemplateLoop || len(list) == replicasMax {
			return nil
		}
		if !slices.Contains(list, name) {
			list = append(list, name)
		}
	}
	return list
}

func discoveryFlag(flags map[string]string) string {
	for _, name := range []string{"discovery", "discovery-srv", "discovery-endpoints"} {
		if flags[name] != "" {
			return name
		}
	}
	return ""
}

// setSize sets the size of a cluster that has no usable --initial-cluster, and says in a note where the size is from.
// It returns the members' names if the text gives them.
func (imp *Import) setSize(members []*member, flags []map[string]string) (names []string) {
	first, cluster := members[0], longestCluster(flags)
	size := len(members)
	names = listedNames(cluster)
	switch {
	case names != nil:
		size = len(names)
		imp.note(msg.New("The URLs in --initial-cluster cannot be used, so the members have default addresses."))
	case size > 1:
		imp.note(msg.New("The text does not list the cluster's members, so the %d that it describes are assumed to be "+
			"the whole cluster.", size))
	case first.replicas > 1 || first.replicas == 1 && (cluster != "" || first.hidden):
		size = first.replicas
		imp.note(msg.New("The text does not list the cluster's members, so each replica is assumed to be one."))
		for i := 0; i < size && first.pod != "" && flags[0]["name"] == first.pod+"-0"; i++ {
			names = append(names, first.pod+"-"+strconv.Itoa(i))
		}
	case cluster != "" || discoveryFlag(flags[0]) != "" || first.installer != none || first.hidden ||
		first.usesFile() && len(first.file) == 0:
		size = assumedSize
		imp.note(msg.New("The text does not say how many members the cluster has, so %d are assumed.", size))
	default:
		imp.note(msg.New("Without --initial-cluster, etcd starts a cluster of one member."))
	}
	if size > script.MembersMax {
		imp.note(msg.New("The cluster has %d members, but only %d can be simulated.", size, script.MembersMax))
		size, names = script.MembersMax, names[:min(len(names), script.MembersMax)]
	}
	imp.Pairs = append(imp.Pairs, config.Pair{Key: "members", Value: strconv.Itoa(size)})
	for i, name := range names {
		if p := (config.Pair{Key: string(script.MemberName(i+1)) + ".name", Value: name}); config.Check(p) == nil {
			imp.Pairs = append(imp.Pairs, p)
		}
	}
	return names
}
