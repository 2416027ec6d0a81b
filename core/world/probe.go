package world

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// metricsPort is where kubeadm makes members serve health checks and metrics (--listen-metrics-urls).
const metricsPort = "2381"

// Probe answers a question of a program on a client.
func (v clusterView) Probe(client sim.Host, q *probe.Question) *probe.Answer {
	w, a := v.w, &probe.Answer{Now: v.w.now}
	h := cmp.Or(sim.Member(q.Member), w.client(client).Nearby().Host)
	switch q.Topic {
	case probe.Logs:
		a.Lines, a.Start = w.Logs(h), w.member(h).Incarnation()
	case probe.Files:
		a.Files = w.filesAt(q.Path, h)
	case probe.Connect:
		w.connect(client, h, q.Address, a)
	case probe.Get:
		var out etcd.Output
		reads := &q.Reads
		if !q.Tried {
			reads = nil
		}
		if a.Refused = !w.member(h).Up(); !a.Refused {
			a.Response = w.member(h).ServeHTTP(w.now, q.Path, reads, &out)
			w.keepLogs(h, &out, 0)
		}
	case probe.Machine:
		at := cmp.Or(w.machineNamed(etcd.Site{Name: q.Name, PeerURLs: q.Address}, q.Path), h)
		if a.Member = at.Number(); q.Path == "" && w.files.Shelved(at, q.Name+".etcd") != nil {
			a.DataDir = q.Name + ".etcd"
		}
	}
	return a
}

func (w *cluster) connect(client, local sim.Host, address string, a *probe.Answer) {
	if parsed := parseAddress(address); parsed.port == metricsPort {
		address = parsed.host + ":" + clientPort
	}
	r := w.resolver(local)
	h := r.resolve([]string{address})[0]
	w.adopted, a.Notes, a.Member = r.adopted, r.notes, h.Number()
	if h == 0 {
		a.Refused = true
		return
	}
	m := w.member(h)
	cut := parseAddress(address).host != loopback && (w.net.Cut(client, h) || w.net.Cut(h, client))
	a.Refused, a.Hangs, a.Timeout = !cut && !m.Up(), cut || m.Paused() || !m.Serving(), m.Config().RequestTimeout()
}

// filesAt returns the files of the data directory that a path is in, or of a machine's directories that are below it.
func (w *cluster) filesAt(name string, nearby sim.Host) (files []probe.File) {
	dirs := []string{strings.TrimSuffix(strings.Split(name+"/", "/member/")[0], "/")}
	if _, d := w.dataDir(dirs[0], nearby); d == nil {
		dirs = append(w.files.Directories(), script.AbsolutePath("", w.Directory(nearby)))
	}
	for _, dir := range dirs {
		if h, d := w.dataDir(dir, nearby); d != nil {
			var running *etcd.Member
			if m := w.member(h); m.Up() && m.Directory() == d {
				running = m
			}
			files = append(files, d.Files(dir, running)...)
		}
	}
	for _, b := range w.files.Backups() {
		files = append(files, probe.File{Path: script.AbsolutePath("", b.File), Size: b.Database.Store.Size()})
	}
	return files
}
