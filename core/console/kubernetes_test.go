package console_test

import (
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// seen returns a fact of a world.
func seen(w *world.World, of, name, key string) string {
	value, _ := fact.Of(w, script.Fact{Of: script.Name(of), Name: name, Key: key})
	return value
}

// TestServerProcess does to the process of an API server what can be done to it, and what cannot.
func TestServerProcess(t *testing.T) {
	w := ready(t)
	for _, c := range []struct{ line, refusal, up, ready string }{
		{"crash a1", "there is no a1", "", ""},
		{"informer add pods", "there is no API server. To start one, run: apiserver add", "", ""},
		{"apiserver add --endpoint n9", "there is no n9", "", ""},
		{"apiserver add", "", "true", "true"},
		{"informer add pods --server a2", "there is no API server a2: this run has a1 to a1", "true", "true"},
		{"restart a1", "a1 is already running", "true", "true"},
		{"resume a1", "a1 is not paused", "true", "true"},
		{"pause a1", "", "true", "true"},
		{"pause a1", "a1 is already paused", "true", "true"},
		{"resume a1", "", "true", "true"},
		{"crash a1", "", "false", ""},
		{"crash a1", "a1 is down", "false", ""},
		{"pause a1", "a1 is down", "false", ""},
		{"restart a1", "", "true", "true"},
		{"informer remove", "c1 has no such informer", "true", "true"},
		{"apiserver add", "", "true", "true"},
		{"apiserver add", "", "true", "true"},
		{"apiserver add", "at most 3 API servers", "true", "true"},
	} {
		err := order(w, c.line)
		if text := errorText(err); !strings.Contains(text, c.refusal) || (text == "") != (c.refusal == "") {
			t.Errorf("%s: %v, want %q", c.line, err, c.refusal)
		}
		w.Advance(w.Now()+sim.Second, 1<<30)
		if up, ready := seen(w, "a1", "up", ""), seen(w, "a1", "ready", ""); up != c.up || ready != c.ready {
			t.Errorf("%s: up %q, ready %q, want %q and %q", c.line, up, ready, c.up, c.ready)
		}
	}
	if n := seen(w, "n1", "watchers", ""); n != "8" {
		t.Errorf("n1 has %s watchers, want one for each resource of a1 and one for compactions", n)
	}
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// TestKubectl types at a client: what is printed goes where the shell sends it, and an API server that is not there,
// that has ended, that is frozen or cut off is noticed as in life.
func TestKubectl(t *testing.T) {
	w := ready(t)
	const refused = " was refused - did you specify the right host or port?\nexit 1\n"
	get := "kubectl get configmaps -o name"
	for _, c := range []struct{ before, line, want string }{
		{"", get, "err: The connection to the server localhost:8080" + strings.Replace(refused, "exit",
			"err: etcdscope: this run has no API server. To start one, run: apiserver add\nexit", 1)},
		{"apiserver add", "sleep 1; kubectl create configmap a && kubectl create configmap b | cut -d/ -f2",
			"configmap/a created\nb created\n"},
		{"", `for m in $(kubectl get cm -o name); do echo "<$m>"; done`, "<configmap/a>\n<configmap/b>\n"},
		{"", "kubectl get cm a -o yaml | grep uid | wc -l", "1\n"},
		{"", "etcdctl get /registry/configmaps/ --prefix --keys-only | grep -c configmaps", "2\n"},
		{"crash a1", get, "err: The connection to the server a1:6443" + refused},
		{"restart a1", "sleep 1; " + get, "configmap/a\nconfigmap/b\n"},
		{"", "kubectl -s https://a2:6443 get cm",
			"err: Unable to connect to the server: dial tcp: lookup a2: no such host\nexit 1\n"},
		{"pause a1", get, ""},
		{"resume a1", "echo", "\nconfigmap/a\nconfigmap/b\n"},
		{"cut c1 - a1", get, ""},
		{"mend c1 - a1", "sleep 7", "configmap/a\nconfigmap/b\n"},
		{"", "timeout 2 kubectl get cm -w --output-watch-events=false -o name", "configmap/a\nconfigmap/b\nexit 4\n"},
	} {
		if c.before != "" {
			if err := order(w, c.before); err != nil {
				t.Fatal(err)
			}
		}
		if got := typedLines(t, w, c.line); got != c.want {
			t.Errorf("%s; %s: got\n%s\nwant\n%s", c.before, c.line, got, c.want)
		}
	}
}

// TestKubernetesPackets holds, drops and delivers single messages between a client and an API server: what is lost TCP
// sends again.
func TestKubernetesPackets(t *testing.T) {
	w := ready(t)
	for _, line := range []string{"apiserver add", "informer add configmaps --client c2"} {
		if err := order(w, line); err != nil {
			t.Fatal(err)
		}
		w.Advance(w.Now()+sim.Second, 1<<30)
	}
	// catch waits for a message by its name and does something to it.
	catch := func(label, do string) string {
		for range 100_000 {
			for _, f := range w.InFlight() {
				if f.Label() == label {
					id := " m" + strconv.FormatUint(f.ID, 10)
					if err := order(w, do+id); err != nil {
						t.Fatal(err)
					}
					return id
				}
			}
			w.Advance(w.Now()+10*sim.Microsecond, 1<<30)
		}
		t.Fatalf("nobody sends %q", label)
		return ""
	}
	objects := func(want string) {
		t.Helper()
		if got := seen(w, "c2", "objects", "configmaps"); got != want {
			t.Errorf("the informer knows %s objects, want %s", got, want)
		}
	}
	_ = order(w, "kubectl create configmap a")
	request := catch("create configmaps", "hold")
	w.Advance(w.Now()+5*sim.Second, 1<<30)
	objects("0")
	_ = order(w, "deliver"+request)
	catch("ADDED", "drop")
	w.Advance(w.Now()+150*sim.Millisecond, 1<<30)
	objects("0")
	w.Advance(w.Now()+150*sim.Millisecond, 1<<30)
	objects("1")
	if out, _ := w.Console().Output(sim.Client(1)); out != "configmap/a created" {
		t.Errorf("kubectl says %q", out)
	}
}

// kubeHands are what somebody may do around API servers.
var kubeHands = []string{
	"crash a1", "restart a1", "pause a1", "resume a1", "crash a2", "restart a2", "cut c1 - a1", "cut a1 > c2",
	"cut a1 - n1", "latency a1 - c1 2s", "latency a1 > c1 default", "latency n2 > a2 300ms",
	"cut n2 > a2", "heal", "crash n1", "restart n1", "pause n2", "resume n2", "split a1,n1,c1 | a2,n2,n3,c2",
	"informer add configmaps --count 20", "informer add configmaps --client c2", "informer remove", "interrupt",
	"requests add delete configmaps 5/s --size 10 --client c2", "requests add get pods 3/s --server a2", "requests remove",
	"kubectl create configmap a", "kubectl --client=c2 create configmap b", "kubectl delete configmap a",
	"kubectl create configmap c", "kubectl create configmap d", "kubectl --client=c2 create configmap e",
	"kubectl label configmap c x=y --overwrite", "kubectl label configmap c x=z --overwrite",
	"kubectl --client=c2 delete configmap d", "kubectl label configmap b x=y --overwrite",
	"kubectl --client=c2 get configmaps -w", "kubectl get configmaps",
}

// TestKubernetesUnderFaults lets clients work at two API servers while anything ends, freezes or is cut off. A clone
// taken in the middle goes on alike; and when all is well again, each informer knows what etcd has.
func TestKubernetesUnderFaults(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cfg := config.Default()
		cfg.Clients, cfg.Preset, cfg.Seed = 2, "etcd", rapid.Uint64Range(1, 1000).Draw(t, "seed")
		w, err := world.New(cfg, nil)
		if err != nil {
			t.Fatal(err)
		}
		w.Advance(3*sim.Second, 1<<30)
		for _, line := range []string{"apiserver add", "apiserver add", "informer add configmaps --client c2"} {
			give(t, w, line)
		}
		var twin *world.World
		steps := rapid.SliceOfN(rapid.SampledFrom(kubeHands), 1, 30).Draw(t, "steps")
		for i, line := range steps {
			if i == len(steps)/2 {
				twin = w.Clone()
			}
			pause := sim.Time(rapid.IntRange(1, 3000).Draw(t, "pause")) * sim.Millisecond
			for _, x := range []*world.World{w, twin} {
				if x != nil {
					give(t, x, line)
					x.Advance(x.Now()+pause, 1<<30)
				}
			}
		}
		if w.Hash() != twin.Hash() || output(w) != output(twin) {
			t.Fatal("a clone goes on in another way")
		}
		for _, line := range []string{"heal", "resume n2", "resume a1", "restart n1", "restart a1", "restart a2",
			"requests remove", "requests remove --client c2"} {
			give(t, w, line)
		}
		w.Advance(w.Now()+2*sim.Minute, 1<<30)
		if w.Broken() != nil {
			t.Fatal(w.Broken())
		}
		for i := range 2 {
			s, _ := w.Console().Server(sim.Server(i + 1))
			c := s.Cache(kubeapi.ConfigMaps)
			for _, f := range w.Console().Informers(sim.Client(i + 1)) {
				if f.Objects().Hash() != c.Objects().Hash() {
					t.Fatalf("informer %d of c%d knows %d objects at %d, its API server has %d at %d", f.ID, i+1,
						f.Objects().Len(), f.Version(), c.Objects().Len(), c.Version())
				}
			}
		}
	})
}
