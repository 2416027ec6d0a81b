package figure_test

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/figure"
)

type object = map[string]any

// author stands for static/editor.
type author struct {
	t        testing.TB
	sessions figure.Sessions
	script   string
	step     int
	choices  string
}

const (
	previewed = -2
	outlined  = -3
)

func (a *author) try(id int, name string, pairs ...any) figure.Reply {
	fields := map[string]string{"script": a.script, "step": strconv.Itoa(a.step), "choices": a.choices, "width": "760"}
	for i := 0; i < len(pairs); i += 2 {
		fields[pairs[i].(string)] = fmt.Sprint(pairs[i+1])
	}
	return a.sessions.Call(id, name, func(field string) string { return fields[field] })
}

func (a *author) call(id int, name string, pairs ...any) any {
	a.t.Helper()
	reply := a.try(id, name, pairs...)
	if reply["error"] != nil {
		a.t.Fatalf("%s %v: %v\n%s", name, pairs, reply["error"], a.script)
	}
	return reply["value"]
}

func (a *author) edit(verb string, index int, text string) {
	a.t.Helper()
	edited := a.call(0, "edit", "verb", verb, "index", index, "text", text).(object)
	a.script = edited["script"].(string)
	a.step = edited["step"].(int)
}

func (a *author) preview(pairs ...any) object {
	for {
		if frame := a.call(previewed, "preview", pairs...).(object); frame["busy"] != true {
			return frame
		}
	}
}

func objects(list any) (items []object) {
	for _, item := range list.([]any) {
		items = append(items, item.(object))
	}
	return items
}

func (a *author) steps() []object {
	for {
		if outline := a.call(outlined, "outline", "run", true).(object); outline["done"] == true {
			return objects(outline["steps"])
		}
	}
}

// mistakes lists the broken steps, as in "2@7" for line 7 of step 2.
func (a *author) mistakes() string {
	var found []string
	for i, step := range a.steps() {
		if mistake, is := step["mistake"].(object); is {
			found = append(found, fmt.Sprint(i, "@", mistake["line"]))
		}
	}
	return strings.Join(found, " ")
}

func (a *author) outcome() object {
	a.t.Helper()
	step := a.steps()[a.step]
	if step["outcome"] == nil {
		a.t.Fatalf("%v\n%s", step["mistake"], a.script)
	}
	return step["outcome"].(object)
}

// caption returns the step's caption with its values in brackets.
func (a *author) caption() (text string) {
	a.t.Helper()
	for _, span := range objects(a.outcome()["caption"]) {
		if span["value"] == true {
			text += "[" + span["text"].(string) + "]"
		} else {
			text += span["text"].(string)
		}
	}
	return text
}

func (a *author) menu(name string) []object {
	a.preview()
	return objects(a.call(previewed, "menu", "name", name))
}

// choose takes an item of a menu, and leaves its fields as they are.
func (a *author) choose(item object) {
	a.t.Helper()
	text := item["text"].(string)
	for _, field := range objects(item["fields"]) {
		text = strings.Replace(text, "%s", field["value"].(string), 1)
	}
	a.edit(cmp.Or(item["verb"].(string), "type"), item["index"].(int), text)
}

func TestAnEditThatBreaksALaterStepMarksItAndKeepsIt(t *testing.T) {
	a := &author{t: t, step: 1, script: "step Crash\ncrash n2\nstep Restart\nrestart n2\nstep Write\nput image v1\n" +
		"say At {revision}."}
	if got := a.mistakes(); got != "" {
		t.Fatal(got)
	}
	a.edit("retype", 0, "")
	if got := a.mistakes(); got != "2@3" {
		t.Errorf("marked %q in:\n%s", got, a.script)
	}
	a.script = "\n\n" + a.script
	if got := a.mistakes(); got != "2@5" {
		t.Errorf("after two blank lines, marked %q", got)
	}
	a.step = 3
	wantIn(t, a.caption(), "At [2].")
}

func TestEachStepHasItsOwnMistake(t *testing.T) {
	a := &author{t: t,
		script: "put image v1\nstep A\ncrash\nstep B\nview kyes\nstep C\nsay {leadr}\nstep D\noption Yes\n" +
			"step E\nsay $size\nstep\nstep Fine\nsay {\"json\": 1} costs $5, and `$path` too"}
	if got := a.mistakes(); got != "1@3 2@5 3@7 4@9 5@11 6@12" {
		t.Error(got)
	}
	for _, start := range []string{"config members=99", "view kyes", "controls fly", "restart n1", "slider $a"} {
		a.script = start + "\nstep Write\nput image v1"
		if got := a.mistakes(); got != "0@1" {
			t.Errorf("%s: %q", start, got)
		}
		a.preview()
		wantIn(t, fmt.Sprint(a.try(previewed, "menu", "name", "crash")), "Start")
	}
}

func TestAMistypedCommandIsRefused(t *testing.T) {
	a := &author{t: t, step: 1, script: "step One"}
	for _, typed := range []string{"crash", "crsh n1", "echo 'open", "view kyes", "put image $nothing"} {
		if reply := a.try(0, "edit", "verb", "type", "text", typed); reply["error"] == nil {
			t.Errorf("%s: %v", typed, reply)
		}
	}
}

func TestSuggestions(t *testing.T) {
	for _, c := range []struct{ start, step, want string }{
		{"", "crash n1", "Crash the leader | n1 crashes. {leader} takes over after {leaderless|n} ms. | "},
		{"", "crash n2", "Crash n2 | n2 crashes. {leader} is still the leader. | "},
		{"crash n2", "crash n3", "Crash n3 | n3 crashes. n1 steps down. " +
			"The cluster cannot write, because only 1 of its 3 members is running. | "},
		{"crash n2\nput image v1", "restart n2", "Restart n2 | n2 starts. n2 has caught up. | "},
		{"", "split n1 | n2,n3",
			"Isolate n1 | The network splits. {leader} wins the election for term {term}. n1 steps down. | "},
		{"split n1 | n2,n3", "put image v2 --endpoint n1",
			"Write image=v2 | " +
				"The request waits at n1. The write image=v2 times out. The error is “context deadline exceeded”. | "},
		{"split n1 | n2,n3", "heal", "Heal the network | The network heals. n1 has caught up. | "},
		{"watch image --client c2", "put image v2",
			"Write image=v2 | The write is committed, and becomes revision {revision}. " +
				"c2's watch reports a write to image. | "},
		{"", "stop n1\nstop n2", "Stop n1, n2 gracefully | n1 shuts down. n2 shuts down. n3 steps down. " +
			"The cluster cannot write, because only 1 of its 3 members is running. | "},
		{"run 6s", "member remove n3\nrun 5s",
			"Run etcdctl member remove | n1 applies the new membership. n3 shuts down. | "},
		{"", "watch image", "Watch image | A client starts to watch image. | watches events"},
		{"put image v1", "get image", "Read image | The read of image returns “v1”. | "},
		{"put image '{leader}'", "get image", "Read image |  | "},
		{"put image v1\nput image v2", "compaction 3",
			"Compact the history | The history is compacted. Revisions before 3 can no longer be read. | keys"},
		{"", "defrag --cluster",
			"Run etcdctl defrag | Defragmentation rewrites the database file without its unused space. | disk"},
		{"", "lease grant 5", "Run etcdctl lease grant | c1 gets a lease for 5 seconds. | programs"},
		{"lease grant 5", "run 10s",
			"Wait 10s | A lease without keys expires. | "},
		{"name c1 web\nregister web up --ttl 3\npause c1\nrun 1s", "run 4123.456ms",
			"Wait 4.1 s | web's lease expires. etcd's leader proposes to revoke it, which deletes its keys. | "},
		{"name c1 worker\nelect boss me", "interrupt --kill --client c1",
			"Kill worker | worker is killed. It has no chance to delete its keys. | programs"},
		{"slider $n Wait: 1 [2]", "run ${n}s", "Wait ${n}s |  | "},
		{"slider $n Slowdown: 2 [20]", "disk n1 slow $n",
			"Make n1's disk ${n}× slower | n1's disk becomes ${n}× slower. | latency"},
		{"", "load 100/s\nrun 10s\nload off",
			"Send 100 writes per second | The store is now at revision {revision|n}. | latency"},
		{"", "put image v1\nrun 800us", "Write image=v1 | n2 and n3 accept entry 9 from n1. | "},
		{"", "member add n4 --learner",
			"Run etcdctl member add | The request to add n4 fails. The error is “etcdserver: unhealthy cluster”. | "},
		{"", "controlplane start",
			"Start a control plane | An API server and the controllers start. A kubelet creates a Node. | kubernetes brief"},
		{"controlplane start", "kubectl create deployment web --image=nginx",
			"Run kubectl create deployment | " +
				"The controller manager creates a ReplicaSet. The controller manager creates a Pod. " +
				"The scheduler assigns a pod to a node. | kubernetes brief"},
		{"", "etcdctl endpoint status -w table", "Run etcdctl endpoint status |  | "},
	} {
		a := &author{t: t, step: 1, script: "config preset=etcd\n" + c.start + "\nstep New\n" + c.step}
		o := a.outcome()
		if got := fmt.Sprint(o["label"], " | ", o["summary"], " | ", o["betterView"]); got != c.want {
			t.Errorf("%q: %s", c.step, got)
		}
		a.edit("say", 0, o["summary"].(string))
		a.outcome()
	}
}

func TestEveryMenuItemMakesAWorkingStep(t *testing.T) {
	for _, start := range []string{"put image v1", "config members=5\nview raft\ncrash n2\ncut n1 > n3",
		"controlplane start\nkubectl create deployment web --image=nginx"} {
		script := start + "\nstep New\nput image 7\nrun 2ms"
		a := &author{t: t}
		tried := 0
		for _, name := range []string{"write", "crash", "partition", "wait", "more", "view", "cluster", "controls",
			"slider",
			"value", "n1", "n2", "n1 advanced", "c1"} {
			a.script, a.step = script, 1
			for _, item := range a.menu(name) {
				if item["menu"] != "" || name == "cluster" && start != "put image v1" {
					continue
				}
				if name == "value" {
					item["verb"] = "say"
				}
				a.script = script
				a.choose(item)
				if a.mistakes() != "" {
					t.Errorf("%s, %s: %v\n%s", name, item["label"], a.steps()[1]["mistake"], a.script)
				}
				tried++
			}
		}
		if tried < 80 {
			t.Errorf("only %d items after %s", tried, start)
		}
	}
}

func TestAStepCanEndAtABeat(t *testing.T) {
	a := &author{t: t, step: 1,
		script: "config preset=etcd\nstep Crash\ncrash n1\nrun 5s\nsay {leader} {n2.role} {n3.role}"}
	for _, item := range a.menu("wait") {
		if strings.Contains(item["label"].(string), "asks for votes") {
			a.choose(item)
		}
	}
	wantIn(t, a.caption(), "none", "candidate")
	wantIn(t, a.script, "!run 5s", "run until n")
}

func TestActingOnThePreviewGivesCommandsAndLeavesTheRun(t *testing.T) {
	a := &author{t: t, script: "view cluster network\ncontrols put crash"}
	before := a.preview()
	wantIn(t, before["patch"].(string), "Act on n3", "Act on c1")
	for want, action := range map[string][]any{
		"crash n1":        {"kind", "press", "text", "crash"},
		`put image "v 2"`: {"kind", "request", "text", "put", "key", "image", "value", "v 2"},
		"split ":          {"kind", "stroke", "text", "480,0 480,200 480,600"},
	} {
		wantIn(t, a.call(previewed, "capture", action...).(string), want)
	}
	if after := a.preview(); after["link"] != before["link"] {
		t.Errorf("the run has become %s", after["link"])
	}
}

func TestCompletion(t *testing.T) {
	a := &author{t: t, script: "slider $size Size: 1 2\nput image v1"}
	a.preview()
	for line, want := range map[string]string{"ste": "step", "get im": "get image",
		"crash ":  "crash n1,crash n2,crash n3,crash leader,crash follower",
		"view ke": "view keys", "say Now {n2.rol": "say Now {n2.role", "run ${si": "run ${size",
		"config membe": "config members=", "say we cra": "", "# cra": "",
		"controls scr": "controls scrub", "expect revi": "expect revision", "run 10": "run 100ms,run 10s",
		"run until qui": "run until quiet", "run until revi": "run until revision"} {
		var got []string
		for _, c := range objects(a.call(previewed, "complete", "line", line)) {
			got = append(got, c["before"].(string)+c["word"].(string))
		}
		if strings.Join(got, ",") != want {
			t.Errorf("%q: %q", line, got)
		}
	}
}

func TestTheAuthorSeesHiddenWaitsAndWhatComesNext(t *testing.T) {
	a := &author{t: t, step: 1, script: "config preset=etcd members=5\nstep Down\ncrash n5\nput a 1\ncrash n1\nrun 1ms\n" +
		"step Next\nsay {leader}"}
	wantIn(t, fmt.Sprintf("%q", a.outcome()["waits"]), `["6.0 s" "" "" ""]`)
	wantIn(t, fmt.Sprint(a.try(0, "edit", "verb", "type", "text", "isolate n1")), "split n1 | n2,n3")

	a.step = 2
	for _, item := range a.menu("wait") {
		if strings.Contains(item["label"].(string), "wins") {
			a.choose(item)
		}
	}
	wantIn(t, a.caption(), "!none")
}

func TestCommandsAsPeopleTypeThemOnARealCluster(t *testing.T) {
	a := &author{t: t, step: 1, script: "controls commands\nstep Begin\nsay {c1.watching} {n1.leases}"}
	a.edit("type", 0, "etcdctl watch --prefix /services/ &\netcdctl lock deploy --client c2\nname=web")
	wantIn(t, a.caption(), "[1] [1]")
	wantIn(t, a.preview()["patch"].(string), "name=web")

	a.script = "step Watch\netcdctl watch image &"
	wantIn(t, a.outcome()["warning"].(string), "No time passes")
	a.script = "step List\nkubectl get pods"
	wantIn(t, a.outcome()["warning"].(string), "refused")
	a.script = "step Use\necho $name\nstep Set\nname=web"
	wantIn(t, fmt.Sprint(a.steps()[1]["mistake"]), "later step")
}
