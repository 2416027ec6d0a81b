package identity

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// row is one thing that the member and the cluster have to agree on.
type row struct {
	own, recorded side
	differs       bool
	symptom       string // part of what etcd logs if they differ
}

// side is one party's version. Without a value or cells, it has nothing to compare.
type side struct {
	title, value string
	cells        []string // entries or members; "" is one that only the other side has
	note         string
}

func (s *side) blank() bool { return s.value == "" && len(s.cells) == 0 }

var comparisons = map[string]func(*pair) row{"cluster": (*pair).clusterID, "id": (*pair).memberID,
	"start": (*pair).firstStart, "log": (*pair).log, "members": (*pair).members}

func abbreviated(id uint64) string {
	const maxDigits = 8
	text := strconv.FormatUint(id, 16)
	return text[:min(len(text), maxDigits)] + "…"
}

// stored returns an ID that the member keeps in its data directory.
func (p *pair) stored(title string, id uint64) side {
	if p.member.Directory().Empty() {
		return side{title: title, note: tr.T("no data on disk")}
	}
	return side{title: title, value: abbreviated(id)}
}

func (p *pair) clusterID() row {
	r := row{own: p.stored(tr.T("Cluster ID"), p.member.ClusterID()), symptom: "request cluster ID mismatch",
		recorded: side{title: tr.T("Cluster ID"), value: abbreviated(p.leader.ClusterID())}}
	r.differs = !r.own.blank() && p.member.ClusterID() != p.leader.ClusterID()
	for _, done := range p.world.Commanded() {
		if restore, is := done.Command.(script.SnapshotRestore); is && r.differs &&
			restore.Dir() == p.world.Directory(p.host) {
			r.own.note = tr.T("from a snapshot restore")
		}
	}
	return r
}

func (p *pair) memberID() row {
	r := row{own: p.stored(tr.T("Its member ID"), p.member.EtcdID()), symptom: "permanently removed",
		recorded: side{title: tr.T("%s's member ID", p.host), note: tr.T("not a member")}}
	switch {
	case p.record != nil:
		r.recorded.value, r.recorded.note = abbreviated(p.record.ID), ""
		if p.record.ClientURL == "" {
			r.recorded.note = tr.T("newly added")
		}
		r.differs = !r.own.blank() && p.member.EtcdID() != p.record.ID
	case !r.own.blank() && p.leader.Refuses(p.member):
		r.recorded.value, r.recorded.note, r.differs = tr.T("removed"), tr.T("never valid again"), true
	}
	return r
}

// firstStart goes by the client URLs, as etcd does: a member publishes them when it first runs.
func (p *pair) firstStart() row {
	answer, hasData := map[bool]string{true: tr.T("yes"), false: tr.T("no")}, !p.member.Directory().Empty()
	r := row{own: side{title: tr.T("Has it ever run?"), value: answer[hasData]}, symptom: "already been bootstrapped",
		recorded: side{title: tr.T("Has that ID ever run?"), note: tr.T("not a member")}}
	if !hasData {
		r.own.note = tr.T("its disk is empty")
	}
	if p.record != nil {
		published := p.record.ClientURL != ""
		r.recorded.value, r.recorded.note, r.differs = answer[published], "", published && !hasData
	}
	return r
}

func (p *pair) log() row {
	r := row{own: side{title: tr.T("Its Raft log")}, symptom: "out of range",
		recorded: side{title: tr.T("%s has acknowledged", p.host), note: tr.T("not a member")}}
	count := func(n raft.Index) string { return tr.N(int(n), "%d entry", "%d entries", n) }
	stored, _ := p.member.Directory().WAL().Synced()
	var confirmed raft.Index
	r.own.note = count(stored)
	if p.record != nil {
		progress, _ := p.leader.Node().ProgressOf(raft.ID(p.record.Member))
		confirmed, r.recorded.note = progress.Match, count(progress.Match)
	}
	const shown = 16 // of the newest entries
	last := max(stored, confirmed)
	for i := max(last, shown) - shown + 1; i <= last; i++ {
		r.addCell(strconv.FormatUint(uint64(i), 10), i <= stored, i <= confirmed)
	}
	r.differs = stored < confirmed
	return r
}

func (r *row) addCell(name string, own, recorded bool) {
	cell := map[bool]string{true: name}
	r.own.cells, r.recorded.cells = append(r.own.cells, cell[own]), append(r.recorded.cells, cell[recorded])
}

func (p *pair) members() row {
	var recorded []string
	for _, info := range p.leader.Roster() {
		recorded = append(recorded, cmp.Or(info.Name, p.leader.HostOf(raft.ID(info.Member)).String()))
	}
	own := p.initialCluster()
	if own == nil { // The simulator then supplies the right list.
		own = recorded
	}
	count := func(names []string) string { return tr.N(len(names), "%d member", "%d members", len(names)) }
	r := row{own: side{title: "--initial-cluster", note: count(own)}, symptom: "error validating peerURLs",
		recorded: side{title: tr.T("Member list"), note: count(recorded)}}
	r.differs = p.member.Directory().Empty() && (len(own) != len(recorded) || p.latestLine(r.symptom) != nil)
	for _, name := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(own, recorded)))) {
		r.addCell(name, slices.Contains(own, name), slices.Contains(recorded, name))
	}
	return r
}

// initialCluster returns the names in the --initial-cluster that the member was last started with.
func (p *pair) initialCluster() (names []string) {
	for _, done := range slices.Backward(p.world.Commanded()) {
		if start, is := done.Command.(script.Restart); is && string(start.Member) == p.host.String() {
			for item := range strings.SplitSeq(start.Cluster, ",") {
				if name, _, found := strings.Cut(item, "="); found && !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
			break
		}
	}
	return names
}
