package diagnose

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/ops/etcdconf"
)

// Reproduction is a scenario on the operator's cluster, as two scripts.
type Reproduction struct {
	Script string // starts a run, and ends once the fault shows
	Fix    string // continues that run
	View   string

	Shows, Fixed string // what there is to see before and after the fix, marked for translation
}

// Reproduce returns a finding as scripts for the simulator, or nil if the simulator cannot show its cause. The scripts
// have the cluster's size and flags, and its names and peer URLs if named is true. They have nothing else of the input.
func (c Cluster) Reproduce(f *Finding, named bool) *Reproduction {
	if f.Cause.Scenario == nil {
		return nil
	}
	if alone := f.Cause.Scenario.Alone; alone != nil && c.Size == 1 {
		return c.reproduce(f, alone, named)
	}
	return c.reproduce(f, f.Cause.Scenario, named)
}

func (c Cluster) reproduce(f *Finding, s *Scenario, named bool) *Reproduction {
	size := min(cmp.Or(c.Size, 3), clusterMax)
	if s.Peers {
		size = max(size, 3)
	}
	if s.Kubeadm {
		return s.onKubeadm(f, size)
	}
	if strings.Contains(s.Fault, "$NEW") {
		size = min(size, clusterMax-1)
	}
	flags := map[string]string{}
	for _, name := range simulatedFlags {
		if value := c.Flags[name]; isPlain(value, ".") {
			flags[name] = value
		}
	}
	for setting := range strings.FieldsSeq(s.Settings) {
		name, value, _ := strings.Cut(setting, "=")
		flags[name] = value
	}
	members := c.members(size, named)
	settings := configLine(members, flags, s)
	if settings == "" { // The simulator does not accept these names.
		members = c.members(size, false)
		settings = configLine(members, flags, s)
	}
	affected := slices.IndexFunc(members, func(p Peer) bool { return slices.Contains(f.Members, p.Name) })
	if affected < 0 {
		affected = size - 1
	}
	_, election := timers(flags)
	x := expansion{members, affected, s.Leads, text.Decimal(max(20, min(election, 50_000)*10/1000)) + "s"}
	if c.Size == 0 {
		settings += "# The input does not give the cluster's size, so this one has three members.\n"
	}
	leader := "$PEER"
	if s.Leads {
		leader = "$M"
	}
	start := "# Choose the first leader.\ntimeout " + leader + "\nrun until leader == " + leader + " within $WAIT\n"
	settle := ""
	if s.View == "" {
		settle = "run 50ms\n" // so that no message is frozen halfway
		start += "run 500ms\nput /config/image v1\nrun until done\n"
	}
	start += "run 1s\n# The fault.\n"
	return s.scripts(f, x, settings, start, settle)
}

// onKubeadm returns a scenario on kubeadm nodes, the first of which is affected.
func (s *Scenario) onKubeadm(f *Finding, size int) *Reproduction {
	const mostNodes = 3
	size = min(size, mostNodes)
	x := expansion{members: Cluster{}.members(size, false), leads: true, wait: "20s"}
	settings := "config preset=etcd hosts=kubeadm members=" + text.Decimal(int64(size)) + "\n"
	return s.scripts(f, x, settings, "run 5s\ncd "+etcdPKI+"\n# The fault.\n", "")
}

func (s *Scenario) scripts(f *Finding, x expansion, settings, start, settle string) *Reproduction {
	return &Reproduction{View: cmp.Or(s.View, "cluster"), Shows: s.Shows, Fixed: s.Fixed,
		Fix: x.expand(s.Fix + s.Recovery + settle),
		Script: "# An illustration of " + f.Cause.ID + ", not a replay of your cluster.\n" + settings +
			x.expand(start+s.Fault+"# The symptom.\n"+s.Symptom+settle)}
}

// isPlain reports whether a text from the input can go into a script as one word.
func isPlain(s, punctuation string) bool {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
	return s != "" && strings.Trim(s, letters+punctuation) == ""
}

// members returns the operator's members as far as they are known and wanted, and default ones for the rest.
func (c Cluster) members(size int, named bool) (list []Peer) {
	for i := range size {
		if named && i < len(c.Peers) && isPlain(c.Peers[i].Name, ".-_") && isPlain(c.Peers[i].URL, ".-_:/[]") {
			list = append(list, c.Peers[i])
		} else {
			list = append(list, Peer{alias(i), "http://" + alias(i) + ":2380"})
		}
	}
	return list
}

func alias(position int) string { return "n" + text.Decimal(int64(position+1)) }

func initialCluster(members []Peer) string {
	var pairs []string
	for _, m := range members {
		pairs = append(pairs, m.Name+"="+m.URL)
	}
	return strings.Join(pairs, ",")
}

// configLine returns the first line of a script, without the flags that the simulator rejects or that have their
// defaults. It returns "" if the simulator rejects the members.
func configLine(members []Peer, flags map[string]string, s *Scenario) string {
	pairs := []config.Pair{{Key: "preset", Value: "etcd"}, {Key: "initial-cluster", Value: initialCluster(members)}}
	if initialCluster(members) == initialCluster(Cluster{}.members(len(members), false)) {
		pairs[1] = config.Pair{Key: "members", Value: text.Decimal(int64(len(members)))}
	}
	if _, err := config.Parse(pairs); err != nil {
		return ""
	}
	flags = maps.Clone(flags)
	if _, err := config.Parse(etcdconf.FromFlags(flags).Pairs); err != nil { // Only the timers can conflict.
		delete(flags, "heartbeat-interval")
		delete(flags, "election-timeout")
	}
	line := "config"
	for _, p := range append(pairs, etcdconf.FromFlags(flags).Pairs[1:]...) {
		line += " " + p.Key + "=" + p.Value
	}
	return line + "\n"
}

// expansion fills in a scenario's placeholders.
type expansion struct {
	members  []Peer
	affected int
	leads    bool // the affected member is the leader, rather than the first of the others
	wait     string
}

func (x expansion) expand(script string) string {
	var all []string
	for _, m := range x.members {
		all = append(all, m.Name)
	}
	m := x.members[x.affected]
	others := slices.Delete(slices.Clone(all), x.affected, x.affected+1)
	// The affected member goes down first, and $PEER never does.
	down := append([]string{m.Name}, others[min(1, len(others)):]...)[:(len(all)+1)/2]
	followersFirst := append(slices.Clone(others), m.Name)
	if !x.leads {
		followersFirst = append(followersFirst[1:], followersFirst[0])
	}
	var out strings.Builder
	for line := range strings.Lines(script) {
		for _, pair := range [...][2]string{{"$M", m.Name}, {"$ALIAS", alias(x.affected)}, {"$URL", m.URL},
			{"$PEER", append(others, m.Name)[0]},
			{"$NEW", alias(len(all))}, {"$CLUSTER", initialCluster(x.members)}, {"$WAIT", x.wait}} {
			line = strings.ReplaceAll(line, pair[0], pair[1])
		}
		placeholder, names := "", []string{""}
		switch {
		case strings.Contains(line, "$EACH"):
			placeholder, names = "$EACH", others
		case strings.Contains(line, "$ALL"):
			placeholder, names = "$ALL", followersFirst
		case strings.Contains(line, "$DOWN"):
			placeholder, names = "$DOWN", down
		}
		for _, name := range names {
			out.WriteString(strings.ReplaceAll(line, placeholder, name))
		}
	}
	return out.String()
}
