package kubetest

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/rng"
)

// Op is a step of a conversation with an API server. What depends on the state is named by what it is relative to, so
// that a conversation still makes sense when steps are taken out of it.
type Op struct {
	Verb string // see the table of weights

	Namespace, Name string
	App, Node       string // of the object, or what a list or a watch selects
	Image           int    // of the object's container
	Finalizer       bool
	Not             bool // a list or a watch selects what has another App and Node
	Wide            bool // it is of all namespaces, and selects one of them

	Version string // resourceVersion: "0", "x", or "now", "now-7", "now+3" with now being etcd's revision
	Match   string // resourceVersionMatch
	Initial string // sendInitialEvents
	Limit   int
	Goes    bool   // on with the continue token of the last list that had one
	UID     string // precondition: "right" or "wrong"
	Grace   string
	Marks   bool // allowWatchBookmarks
	Slow    bool // the client reads one event, and the rest only with the verb read

	N int // how many writes, which watch, or seconds
}

// String writes the step as one line.
func (o Op) String() string {
	text := o.Verb
	add := func(set bool, format string, values ...any) {
		if set {
			text += " " + fmt.Sprintf(format, values...)
		}
	}
	add(o.Namespace+o.Name != "", "%s/%s", o.Namespace, o.Name)
	add(o.App != "", "app=%s", o.App)
	add(o.Node != "", "node=%s", o.Node)
	add(o.Image != 0, "image=%d", o.Image)
	add(o.Finalizer, "finalizer")
	add(o.Not, "not")
	add(o.Wide, "wide")
	add(o.Version != "", "version=%s", o.Version)
	add(o.Match != "", "match=%s", o.Match)
	add(o.Initial != "", "initial=%s", o.Initial)
	add(o.Limit != 0, "limit=%d", o.Limit)
	add(o.Goes, "continue")
	add(o.UID != "", "uid=%s", o.UID)
	add(o.Grace != "", "grace=%s", o.Grace)
	add(o.Marks, "bookmarks")
	add(o.Slow, "slow")
	add(o.N != 0, "n=%d", o.N)
	return text
}

// weights say how often each verb is drawn.
var weights = []struct {
	verb   string
	weight int
}{
	{"create", 16}, {"update", 8}, {"patch", 14}, {"delete", 10}, {"get", 12}, {"list", 26}, {"watch", 12},
	{"hangup", 4},  // watch N ends
	{"read", 3},    // watch N, if it is slow, reads all that there is
	{"put", 5},     // another key of etcd is written
	{"burst", 2},   // a pod is changed N times
	{"pass", 2},    // N seconds pass
	{"compact", 1}, // etcd forgets what was before Version; whoever compacts writes down up to where
	{"relist", 1},  // the watch on etcd breaks, and the cache is filled anew
}

// Draw makes the next step of a random conversation.
func Draw(r *rng.Stream) Op {
	total := 0
	for _, w := range weights {
		total += w.weight
	}
	at, verb := r.Intn(total), ""
	for _, w := range weights {
		if at -= w.weight; at < 0 {
			verb = w.verb
			break
		}
	}
	one := func(values ...string) string { return values[r.Intn(len(values))] }
	o := Op{Verb: verb}
	switch verb {
	case "create", "update", "patch", "delete", "get", "burst":
		o.Namespace, o.Name = one("default", "default", "other"), one("p0", "p1", "p2", "p3", "p4", "p5", "p6", "p7")
	}
	switch verb {
	case "create":
		o.App, o.Node, o.Finalizer = one("", "a", "b"), one("", "", "n1", "n2"), r.Intn(12) == 0
		o.Image = 1 + r.Intn(3)
	case "update":
		o.App, o.Image, o.Version = one("", "a", "b"), 1+r.Intn(3), one("", "", "own", "own", "own", "now-1", "now+5")
		o.UID = one("", "", "", "", "right", "wrong")
	case "patch":
		o.App, o.Finalizer = one("a", "b", "c"), r.Intn(10) == 0
	case "delete":
		o.UID, o.Version = one("", "", "", "right", "wrong"), one("", "", "", "own", "now-1")
		o.Grace = one("", "", "", "0")
	case "get":
		o.Version = one("", "0", "now", "now-3", "now+2", "x")
	case "list", "watch":
		o.Not, o.Wide = r.Intn(6) == 0, r.Intn(6) == 0
		if verb == "list" {
			drawList(r, &o, one)
		} else {
			drawWatch(r, &o, one)
		}
	case "hangup", "read":
		o.N = r.Intn(6)
	case "burst":
		o.N = []int{5, 12, 25, 60, 130}[r.Intn(5)]
	case "pass":
		o.N = []int{65, 80, 200}[r.Intn(3)]
	case "compact":
		o.Version = one("now", "now-5", "now-40")
	}
	return o
}

func drawList(r *rng.Stream, o *Op, one func(...string) string) {
	o.Namespace, o.App, o.Node = one("", "default", "other"), one("", "", "", "a", "b"), one("", "", "", "", "", "n1")
	o.Limit = []int{0, 0, 1, 2, 3, 50}[r.Intn(6)]
	if r.Intn(4) == 0 {
		if o.Goes = true; r.Intn(8) == 0 {
			o.Version = one("0", "now")
		}
		return
	}
	o.Version = one("", "", "", "0", "0", "now", "now", "now-1", "now-4", "now-30", "now-200", "now+2", "x")
	o.Match = one("", "", "", "Exact", "NotOlderThan")
	if o.Name == "" && r.Intn(10) == 0 {
		o.Name = "p1"
	}
}

func drawWatch(r *rng.Stream, o *Op, one func(...string) string) {
	o.Namespace, o.App, o.Node = one("", "", "default", "other"), one("", "", "", "a", "b"), one("", "", "", "", "n1")
	o.Version = one("", "0", "now", "now", "now-1", "now-5", "now-50", "now-300", "now+3", "x")
	if o.Marks = r.Intn(2) == 0; r.Intn(3) == 0 {
		o.Initial, o.Match = one("true", "true", "false"), one("NotOlderThan", "NotOlderThan", "NotOlderThan",
			"NotOlderThan", "Exact", "")
	}
	if r.Intn(4) == 0 {
		o.Slow, o.Marks = true, false
	}
	if r.Intn(8) == 0 {
		o.Name = "p1"
	}
}

// Length is how many steps a conversation has, unless it is the last.
const Length = 1000

// Conversation draws a conversation.
func Conversation(seed uint64, length int) []Op {
	chance := rng.New(seed, "conversation")
	ops := make([]Op, length)
	for i := range ops {
		ops[i] = Draw(&chance)
	}
	return ops
}

// Shrink takes steps out of a conversation as long as what is left still fails.
func Shrink(ops []Op, fails func([]Op) bool, tries int) []Op {
	for size := (len(ops) + 1) / 2; size > 0 && tries > 0; {
		cut := false
		for at := 0; at < len(ops) && tries > 0; {
			rest := slices.Concat(ops[:at], ops[min(at+size, len(ops)):])
			tries--
			if len(rest) < len(ops) && fails(rest) {
				ops, cut = rest, true
			} else {
				at += size
			}
		}
		if !cut || size > 1 {
			size /= 2
		}
	}
	return ops
}

// Transcript writes steps as lines.
func Transcript(ops []Op) string {
	var b strings.Builder
	for _, o := range ops {
		fmt.Fprintln(&b, o)
	}
	return b.String()
}

// Record writes a transcript, compressed.
func Record(name, text string) error {
	var b bytes.Buffer
	w, err := gzip.NewWriterLevel(&b, gzip.BestCompression)
	if err == nil {
		_, err = w.Write([]byte(text))
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		return err
	}
	return os.WriteFile(name, b.Bytes(), 0o666)
}

// Recorded reads what Record has written.
func Recorded(name string) (string, error) {
	f, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	r, err := gzip.NewReader(f)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(r)
	return string(text), err
}
