package registry_test

import (
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/cluster"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/disk"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/keys"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/kubernetes"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/latency"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/metrics"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func modelOf[T any](m *moment) *T {
	model, _ := any(m.model).(*T)
	return model
}

func TestClusterAgreesWithTheStoresAndLogs(t *testing.T) {
	overRandomRuns(t, "cluster", "put image v0", requests+faults, func(m *moment) {
		commit := raft.Index(m.w.Observer().Committed())
		key, newest := modelOf[cluster.Model](m).Key, m.w.Members()[0]
		for _, x := range m.w.Members() {
			if x.Up() {
				commit = max(commit, x.Node().Commit())
			}
			if x.Up() && (!newest.Up() || x.Store().Revision() > newest.Store().Revision()) {
				newest = x
			}
		}
		for i, x := range m.w.Members() {
			name := sim.Member(i + 1)
			if !x.Up() {
				m.says("crash", m.shape(name), "|down|")
				continue
			}
			kv, found, _ := x.Store().Get(key, 0)
			current, _, _ := newest.Store().Get(key, 0)
			if found {
				m.says("value", m.shape(name), key+" = "+kv.Value+"|")
			}
			if kv.ModRevision == current.ModRevision {
				m.check("current value", !strings.Contains(textOf(m.shape(name)), "stale"), name)
			} else if m.w.Network().Cut(name, sim.Member(newest.ID().Machine())) {
				m.says("stale value", m.shape(name), "stale")
			}
			for index := range x.Node().LastIndex() + 1 {
				cell, line := m.shape(name, "entry", index), m.shape("commit line")
				if cell.ID == "" || line.ID == "" {
					continue
				}
				m.check("position", cell.At.X == m.shape("index", index).At.X &&
					cell.At.X < line.At.X == (index <= commit), cell.ID, textOf(line), commit)
				own, _ := x.Node().EntryAt(index)
				if other, has := newest.Node().EntryAt(index); has && index <= newest.Node().Commit() {
					m.check("conflict", own.Term != other.Term == strings.Contains(textOf(cell), "never committed"), cell.ID)
				}
			}
		}
	}, "crash", "value", "stale value", "position", "conflict")
}

func TestQuorumAgreesWithTheNetwork(t *testing.T) {
	overRandomRuns(t, "quorum", "", faults, func(m *moment) {
		quorum := false
		for i, a := range m.w.Members() {
			for k, b := range m.w.Members()[:i] {
				quorum = quorum || a.Up() && b.Up() && !m.w.Network().Cut(sim.Member(i+1), sim.Member(k+1))
			}
		}
		m.check(fmt.Sprint("quorum ", quorum), strings.Contains(textOf(m.shape("verdict")), "No quorum") != quorum)
	}, "quorum true", "quorum false")
}

func bytesOf(s *mvcc.Store) (current, history string) {
	var sums [2]int64
	for kv := range s.Versions(0) {
		if now, found, _ := s.Get(kv.Key, 0); found && now.ModRevision == kv.ModRevision {
			sums[0] += int64(len(kv.Key + kv.Value))
		} else {
			sums[1] += int64(len(kv.Key + kv.Value))
		}
	}
	return text.Size(sums[0]), text.Size(sums[1])
}

func TestKeysAgreesWithTheStore(t *testing.T) {
	overRandomRuns(t, "keys", "put image v0", requests+faults, func(m *moment) {
		if modelOf[keys.Model](m).Revision <= 1 {
			return
		}
		store := readings.Foremost(m.w).Store()
		current, history := bytesOf(store)
		m.says("size", m.shape("foot database"), ": "+current+" of current keys and values and "+history)
		for kv := range store.Versions(0) {
			if column := m.shape("revision", kv.ModRevision); column.ID != "" && kv.Version > 0 {
				cell := m.shape("version", kv.ModRevision, kv.Key)
				m.says("value", cell, "|"+kv.Value+"|")
				m.check("position", math.Abs(cell.At.X+boxOf(cell, 0).W/2-column.At.X) < 1, cell.ID)
			}
		}
	}, "size", "position")
}

func TestDiskAgreesWithTheStore(t *testing.T) {
	overRandomRuns(t, "disk", "put image v0", requests+"put big --size 900000;defrag;"+faults, func(m *moment) {
		model := modelOf[disk.Model](m)
		if model.Shown < 0 || model.Revision <= 1 {
			return
		}
		x := m.w.Members()[model.Shown]
		current, history := bytesOf(x.Store())
		m.says("size", m.shape("cells current values"), "|"+current+"|")
		m.says("size", m.shape("cells history"), "|"+history+"|")
		m.says("size", m.shape("cells free pages"), "|"+text.Size(x.Store().Size()-x.Store().SizeInUse())+"|")
		track, bar := boxOf(m.shape("gauge"), 0), boxOf(m.shape("gauge"), 2)
		m.check("gauge", math.Abs(bar.W-track.W*float64(x.Store().Size())/float64(x.Quota())) <= 2, bar, track)
	}, "size", "gauge")
}

func TestWatchesAgreesWithWhatClientsReceived(t *testing.T) {
	overRandomRuns(t, "watches", "watch image --client c2", requests+faults, func(m *moment) {
		all := m.w.Clients()[1].Received()
		for i := all.First(); i < all.Len(); i++ {
			for _, e := range all.Ref(i).Message.Events {
				card := m.shape("event", e.Revision.Main, "image")
				if x, ok := labelX(m.shape("axis"), fmt.Sprint(e.Revision.Main)); ok && card.ID != "" {
					var dx float64
					_, err := fmt.Sscanf(m.shape("tie", e.Revision.Main, "image").Body[0].Attrs[0].Value, "M%f", &dx)
					m.check("position", err == nil && math.Abs(card.At.X+dx-x) < 1, card.ID)
					m.says("value", card, e.KV.Value+"|")
					m.check("cursor", m.shape("cursor c2.1").At.X >= x-1, card.ID)
				}
			}
		}
	}, "position")
}

func TestLatencyAgreesWithTheJournal(t *testing.T) {
	overRandomRuns(t, "latency", "put image v0", requests+faults, func(m *moment) {
		model := modelOf[latency.Model](m)
		w := &model.Write
		if model.Count > 1 && model.Direct*model.Forwarded == 0 {
			m.check("bottleneck", slices.Max(model.Spent[:]) <= model.P50*11/10, model.Spent, model.P50)
		}
		below, through, rank := 0, 0, (model.Count+1)/2
		for _, b := range model.Buckets {
			if b.To <= model.P50 {
				below += b.Count
			}
			if b.From <= model.P50 {
				through += b.Count
			}
		}
		m.check("median's bar", rank == 0 || below < rank && rank <= through, model.P50, model.Buckets)
		line, request := m.shape("commit"), m.shape("c1 step", latency.Request)
		m.check("connection", request.ID == "" || m.shape("c1 step", latency.Connect).ID == "")
		if !w.Done || w.Err != "" || line.ID == "" {
			return
		}
		zero, _ := labelX(m.shape("axis"), "0")
		tick := m.shape("axis").Body[1].Text
		span, _ := time.ParseDuration(strings.ReplaceAll(tick, " ", ""))
		x, _ := labelX(m.shape("axis"), tick)
		perMicro := (x - zero) / float64(span.Microseconds())
		for r := range m.records {
			if r.Kind == journal.AtMember && r.Where.String() == w.Leader && r.Member.Kind == etcd.Applied &&
				r.Member.Request == w.Request {
				const applying = 200 // µs
				want := min(zero+perMicro*float64(int64(m.tookEffect(r))-w.Sent-w.Connected), desktop.W-32)
				m.check("commit", math.Abs(line.At.X-want) < 2+applying*perMicro, line.At.X, want, *w)
				break
			}
		}
	}, "commit", "bottleneck")
}

// tookEffect returns when a leader first acted on the commit of an entry that it has applied. It tells the followers
// before it applies the entry if a backend commit on a slow disk is in the way.
func (m *moment) tookEffect(applied *journal.Record) sim.Time {
	for r := range m.records {
		if r.Kind != journal.Sent || r.Packet.From != applied.Where {
			continue
		}
		if message := r.Packet.Raft(); message != nil && message.Commit >= applied.Member.Index {
			return min(r.At, applied.At)
		}
	}
	return applied.At
}

func TestMetricsLeadsWithTheWorstDisk(t *testing.T) {
	const metric = "etcd_disk_wal_fsync_duration_seconds"
	overRandomRuns(t, "metrics", "load 10/s", "disk n# slow 30;disk all ok", func(m *moment) {
		if dashboards := modelOf[metrics.Model](m); !dashboards.Detailed {
			dashboards.Detailed = true // from the next moment on
			return
		}
		chart, source, worst, shown := textOf(m.shape("chart", metric)), m.w.Observer().Monitor(), int64(0), int64(0)
		for _, h := range readings.Members(m.w) {
			counts := func(at sim.Time, p99 int64) bool { // A slow disk must not drop out between two of its fsyncs.
				age, slow := source.Looked()-at, m.w.Members()[h.Number()-1].Disk().Slow > 1
				return age <= 0 || slow && age < min(20*sim.Time(p99), 15*sim.Second)
			}
			for _, s := range source.Series(h, 0) {
				if n := len(s.Points); s.Metric == metric && n > 0 && counts(s.Points[n-1].At, s.Points[n-1].Value) {
					value := s.Points[n-1].Value
					worst = max(worst, value)
					if strings.HasPrefix(chart, "|"+h.String()+": "+text.Span(value)+"|") {
						shown = value
					}
					m.check("name", regexp.MustCompile(`\|all\||`+h.String()+`[ |]`).MatchString(chart), h, chart)
				}
			}
		}
		m.check("headline", 3*shown >= 2*worst, chart, worst)
	}, "name")
}

func TestKubernetesAgreesWithTheStores(t *testing.T) {
	const key, scale = "/registry/deployments/default/web", "kubectl scale deployment web --replicas=#;"
	overRandomRuns(t, "kubernetes", "controlplane start;kubectl create deployment web --image=nginx",
		strings.Repeat(scale, 6)+"controller pause #;controller resume;"+faults, func(m *moment) {
			for i, x := range m.w.Members() {
				if !x.Up() {
					continue
				}
				var object struct{ Spec struct{ Replicas int } }
				if kv, _, _ := x.Store().Get(key, 0); json.Unmarshal([]byte(kv.Value), &object) == nil &&
					strings.Contains(textOf(m.shape("etcd")), key) {
					m.says("store", m.shape("member", sim.Member(i+1)), fmt.Sprintf("|web: %d replica", object.Spec.Replicas))
				}
			}
			if x := readings.Foremost(m.w); x != nil {
				for kv := range x.Store().All("/registry/pods/", "/registry/pods0", 0) {
					o, _ := kubeapi.ReadObject(kubeapi.Pods, kv.Value, kv.ModRevision)
					if pod := m.shape("pod", o.Name); o.Node != "" && pod.ID != "" && !o.Deleting {
						server, _ := m.w.Console().Server(sim.Server(1))
						objects := server.Cache(kubeapi.Pods).Objects()
						if seen := objects.Get(o.Namespace, o.Name); o.Phase == "Pending" && (seen == nil || seen.Node == "") {
							o.Phase = "only in etcd"
						}
						m.says("pod", pod, o.Phase)
						m.check("node", boxOf(m.shape("node", o.Node), 0).Overlaps(boxOf(pod, 0)), o.Name)
					}
				}
			}
			if strings.Contains(textOf(m.shape("stage Quorum on disk")), "|after ") {
				entry := modelOf[kubernetes.Model](m).Trace.Entry
				m.check("commit", entry > 0 && entry <= m.w.Observer().Committed(), entry)
			}
			checkLegible(t, &m.Picture, desktop)
		}, "store", "node", "commit")
}

func TestLogsShowsOnlyLinesThatWereLogged(t *testing.T) {
	overRandomRuns(t, "logs", "", requests+faults, func(m *moment) {
		logged := map[string]bool{}
		for _, line := range m.w.Logs(readings.Members(m.w)...) {
			logged[text.Clock(line.At)] = true
		}
		for _, l := range labelsOf(&m.Picture) {
			if at := regexp.MustCompile(`^\d+\.\d{3} s`).FindString(l.text); at != "" {
				m.check("time", logged[at], l.text)
			}
		}
	}, "time")
}
