package share

import (
	"fmt"
	"html"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// sharedRun returns the link of a script's run.
func sharedRun(t *testing.T, script string) string {
	t.Helper()
	f, err := figure.New(figure.Spec{View: "keys", Script: script})
	if err != nil {
		t.Fatal(err)
	}
	return f.Link()
}

func TestAFiguresScriptRepeatsTheRun(t *testing.T) {
	for _, script := range []string{
		"config members=5 seed=9\nstart cold",
		"start cold\nrun 1s\nput color red &\ncrash n3 &\nwatch color --client c2\nrun 2s\ndel color &",
		"start cold\nrun 1s\nat 1s shell 'etcdctl put a 1; sleep 5; etcdctl put a 2'\nrun 1s\ncrash n1\nrun 9s",
		"put color red\nrun until n1.sending append == 2 within 1s\ndrop append n1 > n2",
	} {
		moment := sharedRun(t, script)
		run, err := link.Decode(moment, nil)
		if err != nil {
			t.Fatal(err)
		}
		if again := sharedRun(t, FigureScript(run)); again != moment {
			t.Errorf("%s\ngives %s, want %s", FigureScript(run), again, moment)
		}
	}
}

// commands are what a random run is made of. Some fail, and some take long or never end.
var commands = []string{
	"put color red", "put color blue", "put note 'a  \"b\" $c'", "put lines $'a\\n\\n  b'", "get color", "del color",
	"get color --rev 99", "compaction 3", "defrag", "watch color", "lease grant 5", "lock job", "member list -w table",
	"endpoint health --cluster", "alarm list", "snapshot save backup.db", "etcdutl snapshot status backup.db",
	"txn then put won yes", "txn then 'put won yes'", "put", "get a --bogus",
	"crash n1", "crash n2", "restart n1", "restart n2", "pause n3",
	"resume n3", "split n1 | n2 n3", "heal", "disk n2 slow 20", "load 50/s", "move-leader n2", "controlplane start",
	"kubectl create deployment web --image=nginx", "kubectl get pods", "kubectl get nonsense", "kubectl top pods",
	"kubectl apply -f - <<EOF\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: team\nEOF",
	"etcdctl put a $unset; sleep 1; etcdctl get a", "etcdctl get color | grep -c red", "curl n1:2379/health",
	"etcdctl put a 1 &", "check perf",
}

// randomRun gives commands at random instants, some of them at the same one.
func randomRun(t *testing.T, seed uint64) (link.Run, *world.World) {
	random := rand.New(rand.NewPCG(seed, 0))
	preset := []string{"etcd", "article"}[seed%2]
	cfg, err := config.Parse([]config.Pair{{Key: "preset", Value: preset}, {Key: "seed", Value: fmt.Sprint(seed)}})
	if err != nil {
		t.Fatal(err)
	}
	r, err := run.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	pass := func(most sim.Time) {
		for to := r.World().Now() + sim.Time(random.Int64N(int64(most))); !r.Advance(to, 512); {
		}
	}
	pass(4 * sim.Second)
	for range 1 + random.IntN(8) {
		if reading, err := shell.Line(commands[random.IntN(len(commands))], nil); err == nil {
			_ = r.Do(reading.Command) // One that is refused is not part of the run.
		}
		pass([]sim.Time{1, 3 * sim.Millisecond, 300 * sim.Millisecond}[random.IntN(3)])
	}
	shared := link.Run{At: r.World().Now()}
	for _, p := range cfg.Pairs() {
		shared.Config = append(shared.Config, link.Pair(p))
	}
	for _, c := range r.World().Commanded() {
		shared.Tape = append(shared.Tape, link.Timed(c))
	}
	return shared, r.World()
}

func TestAFigureEndsInTheStateThatWasShared(t *testing.T) {
	first, _ := strconv.ParseUint(os.Getenv("SEED"), 10, 64)
	for seed := first; seed < first+60; seed++ {
		shared, w := randomRun(t, seed)
		var want strings.Builder
		if err := export.Trace(&want, export.Of(w)); err != nil {
			t.Fatal(err)
		}
		var page figure.Sessions
		reply := page.Tick(1, figure.Tick{Start: &figure.Spec{View: "console", Script: FigureScript(shared)}})
		for reply["busy"] == true {
			reply = page.Tick(1, figure.Tick{Action: wire.Action{Kind: wire.Refresh}})
		}
		trace := page.Tick(1, figure.Tick{Action: wire.Action{Kind: wire.Export, Format: wire.AsTrace}})["value"]
		if reply["error"] != nil || trace != want.String() {
			t.Errorf("SEED=%d: the figure has another trace (error: %v)\n%s", seed, reply["error"], FigureScript(shared))
		}
	}
}

func TestTheSnippetIsReadableAndEscaped(t *testing.T) {
	moment := sharedRun(t, "start cold\nrun 1234567us\nput note '<b>&lt;' &\nput size S\nrun 1s")
	const want = `<div><etcd-scope view="keys" data-controls="put compact" script="
  config members=3 clients=2 preset=article seed=1
  start cold
  run 1234.567ms
  put note &quot;&lt;b>&amp;lt;&quot;
  run 0s
  put size S
  run 1s
"></etcd-scope></div>`
	if got := html.UnescapeString(h.HTML(embedView(&options.Options{}, moment, "keys"))); !strings.Contains(got, want) {
		t.Errorf("the dialog has %s", got)
	}
}
