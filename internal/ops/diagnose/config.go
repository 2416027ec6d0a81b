package diagnose

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/etcdconf"
)

// simulatedFlags are the flags that a reproduction takes over. etcd logs them under the same names when it starts.
var simulatedFlags = [...]string{"heartbeat-interval", "election-timeout", "quota-backend-bytes", "max-request-bytes",
	"snapshot-count", "pre-vote", "auto-compaction-mode", "auto-compaction-retention"}

// configuration is etcd's flags. If several members' flags differ, the last ones count.
type configuration struct {
	flags map[string]string
	line  input.Line // where the timers were given

	refusal msg.Text // the first reason why etcd would not start
	refused input.Line
}

func (c *configuration) set(name, value string) {
	if c.flags == nil {
		c.flags = map[string]string{}
	}
	// kubeadm gives each member only the members that existed when it joined.
	if value != "" && (name != "initial-cluster" || len(value) > len(c.flags[name])) {
		c.flags[name] = strings.Clone(input.Printable(value))
	}
}

// block reads a manifest, a config file, a unit, variables or a command line, and reports whether the text is one.
func (c *configuration) block(block string, first input.Line) bool {
	if !containsAny(block, simulatedFlags[:]...) &&
		!containsAny(block, "etcd --", "ETCD_", "initial-cluster", "-urls") {
		return false
	}
	imported, _ := etcdconf.Read(block) // Flags that etcd would reject are evidence too.
	// Other text around a manifest makes it invalid YAML, but its flags still read as words.
	if imported.Flags == nil {
		imported, _ = etcdconf.Read(strings.ReplaceAll(block, "apiVersion:", ""))
	}
	c.set("initial-cluster", imported.Flags["initial-cluster"])
	for _, name := range simulatedFlags {
		c.set(name, imported.Flags[name])
	}
	if imported.Flags["heartbeat-interval"]+imported.Flags["election-timeout"] != "" {
		c.line = first
	}
	for _, reason := range imported.Refusals {
		if c.refusal.IsZero() && !strings.Contains(reason.String(), "is required") {
			c.refusal, c.refused = reason, first
		}
	}
	return len(imported.Flags) > 0
}

// arguments reads the command line that a member logs before anything else.
func (c *configuration) arguments(e *input.Entry) {
	args := strings.Replace(e.Field("args"), "-initial-cluster,", "-initial-cluster=", 1)
	if _, rest, ok := strings.Cut(args, "-initial-cluster="); ok {
		value, _, _ := strings.Cut(rest, ",-")
		c.set("initial-cluster", value)
	}
}

// rejectedFlags finds flags with which etcd would not start. A paste may have only some of them, so a missing one
// proves nothing.
func rejectedFlags(a *Analysis, e *Evidence) {
	var timers Evidence
	badTimers(a, &timers)
	if timers.Lines == nil { // Bad timers have a rule of their own.
		e.quote(a.config.refused)
		e.Detail = a.config.refusal
	}
}

// startup reads the flags that a member logs when it starts.
func (c *configuration) startup(e *input.Entry) {
	flags := etcdconf.StartupFlags(e.Field)
	c.set("initial-cluster", flags["initial-cluster"])
	for _, name := range simulatedFlags {
		c.set(name, flags[name])
	}
}

// etcd's defaults and limits for its timers. The times are in ms.
const (
	defaultHeartbeatMs    = 100
	defaultElectionMs     = 1000
	maxElectionMs         = 50_000
	minElectionHeartbeats = 5
)

// timers returns the heartbeat interval and the election timeout in ms.
func timers(flags map[string]string) (heartbeat, election int64) {
	return cmp.Or(input.NumberAfter(flags["heartbeat-interval"], ""), defaultHeartbeatMs),
		cmp.Or(input.NumberAfter(flags["election-timeout"], ""), defaultElectionMs)
}

func badTimers(a *Analysis, e *Evidence) {
	heartbeat, election := timers(a.config.flags)
	if election < minElectionHeartbeats*heartbeat || election > maxElectionMs {
		e.quote(a.config.line)
		e.Detail = msg.Raw("--heartbeat-interval=" + text.Decimal(heartbeat) +
			" --election-timeout=" + text.Decimal(election))
	}
}

// Peer is a member's name and peer URL.
type Peer struct{ Name, URL string }

// peers reads the value of --initial-cluster. Of a member's URLs it keeps the first.
func peers(initialCluster string) (list []Peer) {
	for pair := range strings.SplitSeq(initialCluster, ",") {
		name, url, ok := strings.Cut(strings.TrimSpace(pair), "=")
		if ok && len(list) < membersMax && (len(list) == 0 || list[len(list)-1].Name != name) {
			list = append(list, Peer{name, url})
		}
	}
	return list
}

// Cluster is what the input says about the cluster's configuration.
type Cluster struct {
	Size  int               // 0 if it is not known
	Peers []Peer            // all members that have started, or none
	Flags map[string]string // by name, without dashes
}

func (a *Analysis) cluster() Cluster {
	c := Cluster{Size: a.roster.voters, Peers: peers(a.config.flags["initial-cluster"]), Flags: a.config.flags}
	if len(a.in.Members) > 0 {
		c.Peers = nil
	}
	for _, m := range a.roster.members {
		if m.listed && m.name != "" && !m.learner {
			i := len(c.Peers)
			for c.Peers = append(c.Peers, Peer{}); i > 0 && c.Peers[i-1].Name > m.name; i-- {
				c.Peers[i] = c.Peers[i-1]
			}
			c.Peers[i] = Peer{m.name, m.peerURL}
		}
	}
	if _, endpoints := a.silent(); len(a.in.Members) > 0 {
		c.Size = len(c.Peers)
	} else if c.Size == 0 && max(endpoints, a.roster.size()) >= usualSize { // Fewer are probably only a part of it.
		c.Size = max(endpoints, a.roster.size())
	}
	return c
}
