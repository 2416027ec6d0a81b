package registry_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// pieces returns how many separate lines the paths of a stroke width have, among the shapes that match an ID.
func pieces(shapes []scene.Shape, id, strokeWidth string) (n int) {
	for _, s := range shapes {
		for _, e := range s.Body {
			attrs := map[string]string{}
			for _, a := range e.Attrs {
				attrs[a.Name] = a.Value
			}
			isData := attrs["stroke-width"] == strokeWidth && attrs["stroke-dasharray"] == ""
			if strings.HasPrefix(s.ID, id) && e.Tag == "path" && isData {
				n += strings.Count(attrs["d"], "M")
			}
		}
	}
	return n
}

func TestChartsDrawNoLineWhereThereIsNoData(t *testing.T) {
	const (
		load    = "config preset=etcd\ntimeout n1\nrun 1s\nload 20/s\nrun 3s\n"
		crashed = load + "crash n1\nrun 5s\nrestart n1\nrun 5s"
		stopped = load + "crash n1\ncrash n2\ncrash n3\nrun 5s\nrestart n1\nrestart n2\nrestart n3\nrun 5s"
		fsync   = "chart etcd_disk_wal_fsync"
	)
	for name, c := range map[string]struct {
		view, script, shape string
		presses             []string
		want                int
	}{
		"steady writes":  {"metrics", load, fsync, []string{"All metrics", "n1"}, 1},
		"no writes":      {"metrics", load + "load off\nrun 9s\nload 20/s\nrun 3s", fsync, []string{"All metrics", "n1"}, 2},
		"a crash":        {"metrics", crashed, "chart etcd_mvcc_db_total", []string{"All metrics", "n1"}, 2},
		"the write rate": {"metrics", stopped, "chart", nil, 2},
		"the file size":  {"disk", stopped, "trend", nil, 3}, // with the legend's
		"an API server without requests": {"metrics", "config preset=article\nrun until leader\napiserver add\nrun 3s\n" +
			"kubectl get pods\nrun 3s\nkubectl get pods\nrun 500ms", "chart apiserver_request_duration",
			[]string{"All metrics", "API server"}, 3},
	} {
		t.Run(name, func(t *testing.T) {
			u := open(t, c.view)
			u.send(wire.Action{Kind: wire.Do, Text: c.script}) // Requests may fail during the crash.
			for _, label := range c.presses {
				u.click(label)
			}
			if got := pieces(u.draw(desktop).Shapes, c.shape, "2.5"); got != c.want {
				t.Errorf("the line has %d pieces, want %d", got, c.want)
			}
		})
	}
}

func TestTheBacklogOfAMemberThatIsDownIsNotDrawn(t *testing.T) {
	f, err := figure.New(figure.Spec{View: "timeline 10s backlog:n1",
		Script: "run 1s\ncrash n1\nrun 2s\nrestart n1\nrun 2s"})
	if err != nil {
		t.Fatal(err)
	}
	if got := pieces(f.Picture(760).Shapes, "", "2"); got != 2 {
		t.Errorf("the line has %d pieces, want 2", got)
	}
}

func TestASampleBetweenTwoGapsIsVisible(t *testing.T) {
	axis := picture.Axis{High: 10, End: 100}
	for _, line := range picture.Curve([]picture.Sample{{At: 1}, {At: 5, Gap: true}, {At: 9, Gap: true}}, axis, axis) {
		if line[0] == line[len(line)-1] {
			t.Errorf("the line %v has no length", line)
		}
	}
}
