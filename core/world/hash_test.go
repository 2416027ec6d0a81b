package world

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"unsafe"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/port"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// notHashed are the fields that World.Hash leaves out, each with the reason. A path ends where its whole rest is left
// out; structs of this room that others embed have no name in it.
var notHashed = map[string]string{
	"preset": "follows from cfg", "fsync": "follows from cfg", "twins": "where memory is shared",
	"keep": "how much is kept to be looked at", "cfg.Memory": "the machine's", "cfg.Own": "instead of a preset",
	"journal.records": "its hash is in it", "journal.keep": "how much is kept to be looked at",
	"cause": "set anew by each turn",
	"fault": "zero between turns", "net.Network.Topology": "by where its hosts are",
	"net.Network.rules[].OfSite": "follows from its name",
	"clientNames":                "follows from the commands",
	"hasRealServer":              "follows from the commands",
	"audience":                   "only looks", "net.clientFaults.drops": "by their text",
	"net.clientFaults.resets": "only real programs' sockets depend on it",
	"deliveries":              "where real programs get their responses",
	"tape[].Command":          "by its text", "observer.judges.Safety": "follows from what happened",
	"observer.judges.Store": "follows from what happened", "observer.judges.cursors": "follows from the members",
	"observer.judges.term":    "follows from what happened",
	"observer.judges.written": "follows from what happened", "observer.judges.questions": "follows from what happened",
	"console.servers": "by their own digests", "console.programs.list": "by their own digests",
	"observer.judges.Version": "follows from cfg", "observer.inherited": "follows from cfg",
	"observer.judges.changes": "scratch", "observer.judges.found": "scratch",
	"observer.cluster": "follows from what happened", "observer.loss": "follows from what happened",
	"missed": "follows from what happened", "memberOut": "scratch", "clientOut": "scratch",
	"broken":            "is the last record, whose hash is in it",
	"observer.timeline": "looked at only", "observer.history.List": "looked at only",
	"observer.history.newest": "follows from what happened", "observer.history.written": "follows from what happened",
	"observer.sessions": "looked at only", "observer.rosters": "looked at only",
	"observer.history.reported": "looked at only", "observer.ledger": "looked at only",
	"observer.history.byClient": "follows from what happened", "paused.waiting": "as the events of the queue",
	"paused.resumed":          "decides only whether a wake in the past is a fault",
	"observer.history.recent": "of a keyframe: of the list", "observer.keep": "how much is kept to be looked at",
	"observer.monitor": "looked at only", "console.printed": "looked at only",
	"members": "by their own digests", "clients": "by what they show",
	"console.processes[].command": "by its text", "console.processes[].options": "follow from the command",
	"console.processes[].changes": "by how many", "console.processes[].environ": "by its words",
	"console.processes[].later": "whether it waits; what it asks follows from the command",
	"files.shelf[].Seen.start":  "for the judges", "files.founded": "is in what was founded",
	"files.backups[].Database": "follows from what happened", "files.shelf[].Data": "by whose it is",
	"machines[].start": "by its text", "files.restoring.command": "by its text",
	"net.Network.peer": "follows from cfg", "net.Network.client": "follows from cfg",
	"net.Network.noise":      "follows from cfg",
	"net.Network.cut":        "follows from the rules",
	"queue.items[].V.signal": "by what it says", "console.workloads[][].load.to": "by host and name",
	"queue.items[].V.packet": "by what it says", "net.held[]": "by what it says",
	"net.ports.shared": "follows from cfg", "net.ports.behind[]": "by what it says",
	"console.workloads[][].APIServer":        "by its own digest",
	"console.workloads[][].perf.Perf.Errors": "by text and number",
	"console.workloads[][].load.values":      "where memory is shared",
	"console.workloads[][].load.options":     "follow from perf.command",
	"console.workloads[][].perf.to":          "follows from its command",
	"console.workloads[][].perf.command":     "its task has it by its text",
	"console.shells.vars[]":                  "by names and values", "console.shells.jobs[].command": "by its text",
	"console.shells.jobs[].cause":   "of what is recorded next",
	"console.shells.jobs[].session": "by what is left, its exit code and its variables",
	"console.shells.jobs[].out":     "looked at only", "console.shells.jobs[].err": "looked at only",
	"console.shells.jobs[].notes": "looked at only", "console.shells.jobs[].kubectl": "looked at only",
	"console.shells.jobs[].failures": "looked at only",
	"console.shells.options":         "follow from the commands", "files.dirs": "follow from the commands",
	"files.shelf[].Private": "follows from the commands", "files.backups[].origin": "follows from the commands",
	"table": "by its own digest", "machines[].process": "by its flags and PID", "deferred": "scratch",
	"machines[].service.unit": "by its text", "machines[].pods[].spec": "by its own digest",
	"machines[].kubelet": "follows from the files", "machines[].ending": "follows from what happened",
	"console.shells.jobs[].follows": "follows from what happened",
	"console.shells.jobs[].prompt":  "what has been typed at it is folded, and the rest follows from the job's line",
	"changed":                       "scratch", "remote": "scratch", "console.explained": "looked at only",
	"starting":   "nil between turns",
	"standIns":   "by their text",
	"handshakes": "follow from the files at the time of each connection",
	"callers":    "follow from the commands and the files",

	"kubeletsCached": "only notes depend on it", "machines[].pods[].cached": "only notes depend on it",
	"sites":            "follow from cfg and the commands",
	"machines[].flags": "follow from the commands", "logs": "looked at only",
	"machines[].offset": "only the log reads it", "machines[].driftSince": "only the log reads it",
	"net.idle": "follows from what happened", "net.backoff": "follows from cfg", "net.readTimeout": "follows from cfg",
	"net.stalls[].backlog": "by its length", "net.stalls[].wake": "its event is in the queue",
	"files.backups[].Unhashed": "follows from the commands",
	"files.texts":              "by path and content", "console.shells.table": "follows from what happened",
	"console.shells.jobs[].signal.Name":  "follows from its number",
	"console.shells.jobs[].signal.Death": "follows from its number",
}

// full is a world in which something of everything is under way.
func full(t *testing.T) *World {
	t.Helper()
	w, err := New(config.Config{Members: 3, Clients: 4, Preset: "etcd", Seed: 3}, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(5*sim.Second, 1<<40)
	for _, line := range strings.Split(busyScript, "\n") {
		if line == "" {
			continue
		}
		if err := runLine(w, line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		w.Advance(w.Now()+3*sim.Millisecond, 1<<40)
	}
	for len(w.InFlight()) == 0 {
		w.Step()
	}
	if err := runLine(w, fmt.Sprintf("hold m%d", w.InFlight()[0].ID)); err != nil {
		t.Fatal(err)
	}
	if err := runLine(w, "cut n1 > n2"); err != nil {
		t.Fatal(err)
	}
	w.net.ports = port.New(true)
	answer := &etcd.Response{}
	answer.Body = api.RangeReply{RangeResult: mvcc.RangeResult{KVs: []mvcc.KeyValue{{Value: strings.Repeat("x", 1<<20)}}}}
	w.net.ports.Answer(w.now, &journal.Packet{From: sim.Member(1), To: sim.Client(1), Payload: answer})
	watch := journal.Packet{From: sim.Member(1), To: sim.Client(1), Payload: &etcd.ServerMessage{}}
	if _, waits := w.net.ports.Yields(w.now, 1, &watch); !waits {
		t.Fatal("a watch does not wait for a large answer")
	}
	w.tape, w.pos = []Timed{{w.now + 1, script.Heal{}}}, 0
	return w
}

// runLine gives a command by its text.
func runLine(w *World, line string) error {
	c, err := script.Parse(line)
	if err != nil {
		return err
	}
	return w.Do(c)
}

const busyScript = `
put a 1
snapshot save before.db
compactor start --interval 5m --client c4
watch a --client c2 --prev-kv
lock other --client c1 sleep 60
watch a --client c1 --rev 1 -- sleep 60
lease grant 100
lock build --client c3
drift n2 +20%
crash n3
restart n3 --data-dir other
disk n3 slow 20
split n1,n2,c1,c2,c3,c4 | n3
check perf --client c2
load 500/s --client c3
put b 2
shell "k=v; sleep 60" --client c4
`

// TestHashSeesEachField changes each number, flag and text that a world holds, one at a time, and must see the hash
// change, unless the table says why not. Whoever adds a field to World either folds it into Hash with rng.Optional, so
// that runs which do not use it keep their digests, or writes into the table why it is left out.
func TestHashSeesEachField(t *testing.T) {
	w := full(t)
	moved := map[string]bool{} // by path: the elements of a list are alike, and some may be at rest
	walk(reflect.ValueOf(w).Elem(), "", func(path string, v reflect.Value) {
		before := w.Hash()
		restore := alter(v)
		if restore == nil {
			t.Errorf("%s is a %v: fold what it holds, and say so in the table", path, v.Kind())
			return
		}
		moved[path] = moved[path] || w.Hash() != before
		restore()
		if w.Hash() != before {
			t.Fatalf("%s: the test has left a trace", path)
		}
	}, func(path string) { t.Errorf("%s is empty: the test sees nothing of it", path) })
	for path, ok := range moved {
		if !ok {
			t.Errorf("%s is not in the hash", path)
		}
	}
	if len(moved) < 60 {
		t.Errorf("only %d fields were looked at", len(moved))
	}
}

// walk visits what a value holds, as far as the table lets it.
func walk(v reflect.Value, path string, visit func(string, reflect.Value), empty func(string)) {
	if _, out := notHashed[path]; out {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			f := v.Type().Field(i)
			field := reflect.NewAt(f.Type, unsafe.Pointer(v.Field(i).UnsafeAddr())).Elem()
			at := path
			if !f.Anonymous || f.PkgPath == "" {
				at = strings.TrimPrefix(path+"."+f.Name, ".")
			}
			walk(field, at, visit, empty)
		}
	case reflect.Slice, reflect.Array:
		if v.Len() == 0 {
			empty(path)
		}
		for i := range v.Len() {
			walk(v.Index(i), path+"[]", visit, empty)
		}
	case reflect.Interface: // an actor
		walk(v.Elem().Elem(), path, visit, empty)
	default:
		visit(path, v)
	}
}

// alter changes a value and returns what changes it back; nil if it is none that can be changed.
func alter(v reflect.Value) func() {
	old := reflect.New(v.Type()).Elem()
	old.Set(v)
	switch {
	case v.CanInt():
		v.SetInt(v.Int() + 1)
	case v.CanUint():
		v.SetUint(v.Uint() + 1)
	case v.Kind() == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.Kind() == reflect.String:
		v.SetString(v.String() + "x")
	default:
		return nil
	}
	return func() { v.Set(old) }
}
