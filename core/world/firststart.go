package world

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// The start of a member whose data directory is empty. Only then does etcd look at its --initial-* flags.

// joins reports whether such a member joins a cluster instead of founding one. With an --initial-cluster of its own,
// etcd's default applies.
func (w *cluster) joins(h sim.Host, c script.Restart) bool {
	return c.State == script.Existing || c.State == script.AsBefore && c.Cluster == "" && w.machine(h).joined
}

// initialize fills an empty directory, or returns the error with which etcd exits. Histories numbers a new cluster.
func (w *cluster) initialize(h sim.Host, c script.Restart, d *etcd.Data, histories *files.Files) string {
	m := w.member(h)
	switch {
	case m.Disk().Full:
		return "panic: failed to open database: " + writeFailure(m, w.Directory(h), "db")
	case w.table != nil:
		return w.initializeProcess(h, d, histories)
	case w.joins(h, c):
		peer, why := w.peerToJoin(h, c)
		if why != "" {
			return why
		}
		return d.Adopt(h, peer)
	case c.Cluster != "":
		f, why := w.listedFounding(h, c)
		if why != "" {
			return why
		}
		key := script.SnapshotRestore{InitialCluster: c.Cluster, Token: f.Token}
		return d.Found(h, f, w.reachable(h), histories.Restoration(key, &files.Backup{}, h))
	}
	history := uint32(0) // as all founders
	if h.Number() > w.cfg.Members || m.Config().Token != w.commonToken() {
		history = histories.NewHistory() // of a cluster that nobody else founds
	}
	return d.Found(h, w.founding(h), w.reachable(h), history)
}

// initializeProcess is initialize for a process whose flags are complete, and have been checked by plan.
func (w *cluster) initializeProcess(h sim.Host, d *etcd.Data, histories *files.Files) string {
	p := w.machine(h).process
	listed, _ := p.bootstrap().Peers()
	listed, _ = w.trustingPeers(w.table, p, listed)
	peer := w.firstToAnswer(w.table, h, listed)
	if p.options.Joins() {
		return d.Adopt(h, peer)
	}

	for _, founder := range p.founding.Members {
		if other := w.members[founder.Machine-1]; other.ClusterID() == p.founding.ClusterID() {
			return d.Found(h, p.founding, peer, other.History())
		}
	}
	history := uint32(0) // that of the run's first cluster
	hasRun := func(m *etcd.Member) bool { return m.Incarnation() > 0 }
	if w.cfg.Hosts == config.HostsKubeadm || slices.ContainsFunc(w.members, hasRun) {
		history = histories.NewHistory()
	}
	return d.Found(h, p.founding, peer, history)
}

func (w *cluster) bootstrapFlags(h sim.Host, c script.Restart) etcd.Bootstrap {
	site := w.sites.Of(h)
	return etcd.Bootstrap{Name: cmp.Or(c.Flags.Get("name"), site.Name), InitialCluster: c.Cluster,
		AdvertisePeerURLs: cmp.Or(c.Flags.Get("initial-advertise-peer-urls"), site.PeerURLs)}
}

// peerToJoin returns the member that a joining one asks about the cluster, which is nil if none answers.
func (w *cluster) peerToJoin(h sim.Host, c script.Restart) (peer *etcd.Member, why string) {
	if c.Cluster == "" {
		return w.reachable(h), ""
	}
	flags := w.bootstrapFlags(h, c)
	listed, why := flags.Peers()
	if peer := w.firstToAnswer(nil, h, listed); why == "" && peer != nil {
		return peer, flags.Mismatch(peer)
	}
	return nil, why
}

// listedFounding returns the cluster that --initial-cluster describes, or etcd's error.
func (w *cluster) listedFounding(h sim.Host, c script.Restart) (etcd.Founding, string) {
	flags := w.bootstrapFlags(h, c)
	if _, why := flags.Peers(); why != "" {
		return etcd.Founding{}, why
	}
	token := cmp.Or(c.Flags.Get("initial-cluster-token"), w.member(h).Config().Token)
	return flags.FoundingAt(token, func(members []etcd.Site) ([]sim.Host, string) {
		hosts, why := w.placeFounders(members, h)
		for i, at := range hosts {
			if (members[i].Name == flags.Name) != (at == h) {
				why = "founding a cluster with " + members[i].Name + " on the machine of " + at.String() + " is not simulated"
			}
		}
		return hosts, why
	})
}

// withoutRedundantCluster drops an --initial-cluster that makes no difference, which keeps it out of the run's hash.
func (w *cluster) withoutRedundantCluster(c script.Restart) script.Restart {
	h, err := w.Host(c.Member)
	if err != nil || !h.IsMember() || c.Cluster == "" {
		return c
	}
	plain, hasData := c, !w.member(h).Directory().Empty()
	plain.Cluster = ""
	if _, replaced := w.replacement(w.member(h), h); c.DataDir == "" && replaced {
		hasData = false
	} else if c.DataDir != "" && !w.isCurrent(h, c.DataDir) {
		d := w.shelved(h, c.DataDir)
		hasData = d != nil && !d.Data.Empty()
	}
	switch {
	case hasData:
		return plain
	case w.joins(h, c):
		if peer, why := w.peerToJoin(h, c); peer != nil && why == "" {
			return plain
		}
	case !w.joins(h, plain):
		usual := w.founding(h)
		if f, why := w.listedFounding(h, c); why == "" && f.Same(&usual) {
			return plain
		}
	}
	return c
}

// startFailure returns the error with which a member that is starting would exit if its start were due now.
func (w *cluster) startFailure(h sim.Host) string {
	if w.machine(h).up == 0 || !w.member(h).Directory().Empty() {
		return ""
	}
	trial, histories := etcd.EmptyData(), w.files
	return w.initialize(h, w.machine(h).start, &trial, &histories)
}
