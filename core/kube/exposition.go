package kube

import (
	"sort"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Exposition returns the metrics whose names begin with a prefix, as the text that Prometheus reads, with Kubernetes'
// names and bounds. Except for the counts of objects, what is 0 is left out.
func (s *Server) Exposition(prefix string) string {
	var b strings.Builder
	list := s.Metrics()
	sort.SliceStable(list, func(i, j int) bool { return list[i].Name < list[j].Name })
	for _, m := range list {
		if (m.Value != 0 || m.Name == storageObjects) && strings.HasPrefix(m.Name, prefix) {
			line(&b, m.Name, m.Labels, strconv.FormatInt(m.Value, 10))
		}
	}
	if name := "apiserver_request_duration_seconds"; strings.HasPrefix(name, prefix) {
		for verb := range s.counts.Requests {
			s.counts.Requests[verb].print(&b, name, `verb="`+methods[verb]+`"`)
		}
	}
	if name := "etcd_request_duration_seconds"; strings.HasPrefix(name, prefix) {
		for i := range Operations {
			s.counts.Etcd[i].print(&b, name, `operation="`+Operations[i]+`"`)
		}
	}
	return b.String()
}

// methods are the verbs as the metrics call them.
var methods = [...]string{kubeapi.Get: "GET", kubeapi.List: "LIST", kubeapi.Watch: "WATCH", kubeapi.Create: "POST",
	kubeapi.Update: "PUT", kubeapi.Patch: "PATCH", kubeapi.Delete: "DELETE"}

func line(b *strings.Builder, name, labels, value string) {
	if b.WriteString(name); labels != "" {
		b.WriteString("{" + labels + "}")
	}
	b.WriteString(" " + value + "\n")
}

// print writes a histogram. Bounds at which nothing is added are left out.
func (l *Latencies) print(b *strings.Builder, name, labels string) {
	all := int64(0)
	for i, n := range l.Counts {
		if n == 0 {
			continue
		}
		le := "+Inf"
		if all += int64(n); i < len(Bounds) {
			le = seconds(sim.Time(Bounds[i]) * sim.Millisecond)
		}
		line(b, name+"_bucket", labels+`,le="`+le+`"`, strconv.FormatInt(all, 10))
	}
	if all > 0 {
		line(b, name+"_sum", labels, seconds(l.Sum))
		line(b, name+"_count", labels, strconv.FormatInt(all, 10))
	}
}

// seconds writes a duration as 0.025.
func seconds(d sim.Time) string {
	text := strconv.FormatInt(int64(d/sim.Second), 10)
	if part := d % sim.Second; part > 0 {
		text += "." + strings.TrimRight(strconv.FormatInt(int64(sim.Second+part), 10)[1:], "0")
	}
	return text
}
