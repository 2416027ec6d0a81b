package world

import (
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// cluster is the members on their machines, with the network, their files, and who observes them. It knows no tape, and
// nothing of what is typed at clients.
type cluster struct {
	cfg    config.Config
	off    rule.Set // the rules that are off now
	preset *config.Preset
	fsync  *sim.Quantiles
	twins  *etcd.Twins // nil in a keyframe, which does not go on

	sites *etcd.Sites // the machines' names and URLs

	logs           logs
	kubeletsCached cachedData
	compacting     bool // the API servers of kubeadm nodes have a compactor

	changed  []directoryChange // by a shell in this turn, and not yet recorded
	deferred []script.Command  // likewise: the processes that it has started or signaled
	pids     int               // how many have been given out
	remote   sim.Host          // while a shell's command is carried out: the machine that it was sent to, or 0
	starting *probe.Caller     // likewise: its TLS flags, or nil

	state
	net      network
	requests uint64           // the last id given out
	causes   []journal.Causes // by member

	memberOut etcd.Output // scratch, empty between turns
}
