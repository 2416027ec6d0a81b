package figure_test

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/figure"
)

func start(t *testing.T, spec figure.Spec) *figure.Figure {
	t.Helper()
	f, err := figure.New(spec)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func wantIn(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if missing, banned := strings.CutPrefix(part, "!"); strings.Contains(text, missing) == banned {
			t.Errorf("want %q in: %s", part, regexp.MustCompile(`(?s)<g .*</g>`).ReplaceAllString(text, "…"))
		}
	}
}

func TestCommandsPlayOutOnAnElectedCluster(t *testing.T) {
	for _, settings := range []string{"", "config members=1", "config members=9 preset=etcd seed=5", "config preset=wan",
		"config preset=slow-disk seed=4"} {
		_, err := figure.Check(figure.Spec{View: "keys", Script: settings + `
			expect leader == n1
			put color red
			put color blue
			expect revision == 3 and value color == blue and c1.last == acknowledged
			put size S &
			expect c1.last == waiting`})
		if err != nil {
			t.Errorf("%s: %v", settings, err)
		}
	}
	for _, script := range []string{"start cold\nexpect leader == none", "crash n1\nexpect leader != none and term == 3",
		"config preset=raft n1.log=1,1 n2.log=1 n3.log=1\nexpect leader == none and term == 1",
		"crash n1\nrun 1ms\nexpect leader == none", "controlplane start\nexpect a1.ready"} {
		if _, err := figure.Check(figure.Spec{View: "cluster", Script: script}); err != nil {
			t.Errorf("%q: %v", script, err)
		}
	}
}

func TestDoReturnsTheOutput(t *testing.T) {
	f := start(t, figure.Spec{View: "keys", Script: "put color red\napiserver add"})
	for _, c := range [][2]string{
		{"get color", "color\nred"},
		{"etcdctl get color | wc -l", "2"},
		{"crash n3", ""},
		{"etcdctl get color --rev 99 2>&1 | tail -1\necho on",
			"Error: etcdserver: mvcc: required revision is a future revision\non"},
		{"kubectl create -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: app\nEOF", "configmap/app created"},
	} {
		if got, err := f.Do(c[0]); got != c[1] || err != nil {
			t.Errorf("%q printed %q (%v), want %q", c[0], got, err, c[1])
		}
	}
	if _, err := f.Do("crash n9"); err == nil {
		t.Error("a member that does not exist was crashed")
	}
}

func TestMistakesNameTheirLine(t *testing.T) {
	for _, c := range []struct {
		spec figure.Spec
		line int
		text string
	}{
		{figure.Spec{View: "keys", Script: "\n\n  put a b\n  crush n1"}, 2, `Did you mean "crash"?`},
		{figure.Spec{View: "keys", Script: "button Go\nput a b\n\nget"}, 4, "argument"},
		{figure.Spec{View: "keys", Script: "put a b\ncrash n7"}, 2, "there is no n7"},
		{figure.Spec{View: "keys", Script: "put a b\nexpect revision == 7"}, 2, "revision is 2"},
		{figure.Spec{View: "keys", Script: "step Go\nexpect term == 9"}, 2, "term is 2"},
		{figure.Spec{View: "keys", Script: "config members=12"}, 1, "1 to 9"},
		{figure.Spec{View: "keys", Script: "put a b\nconfig members=5"}, 2, "first line"},
		{figure.Spec{View: "keys", Script: "button Go\nconfig members=5"}, 2, "first line"},
		{figure.Spec{View: "keys", Script: "button"}, 1, "needs a label"},
		{figure.Spec{View: "keys", Script: "slider members 1 3"}, 1, "$members Members"},
		{figure.Spec{View: "keys", Script: "slider $n N: 1..100000"}, 1, "2 to 100 values"},
		{figure.Spec{View: "keys", Script: "choice $n N: 1 2\ncheck $n=3"}, 2, "$n=3"},
		{figure.Spec{View: "keys", Script: "say It took {c1.tock}"}, 1, "tock"},
		{figure.Spec{View: "keys", Script: strings.Repeat("button Go\n", 21)}, 21, "at most 20"},
		{figure.Spec{View: "keys", Script: strings.Repeat("# long\n", 1<<20)}, 0, "at most"},
		{figure.Spec{View: "paxos"}, 0, "The views are: cluster"},
		{figure.Spec{View: "quorum log"}, 0, `no option "log"`},
		{figure.Spec{View: "keys", Controls: "put, explode"}, 0, "The controls are: put"},
	} {
		_, err := figure.Check(c.spec)
		if m := (*figure.Mistake)(nil); !errors.As(err, &m) || m.Line != c.line || !strings.Contains(m.Text, c.text) {
			t.Errorf("%.60q: %v, want line %d and %q", c.spec.Script, err, c.line, c.text)
		}
	}
}

func TestOnlyTheControlsAskedForAppear(t *testing.T) {
	buttons := func(spec figure.Spec) (labels []string) {
		for _, m := range regexp.MustCompile(`<(?:button|a) [^>]*>([^<]*)`).FindAllStringSubmatch(start(t, spec).HTML("/"), -1) {
			labels = append(labels, m[1])
		}
		return labels
	}
	const script = "put color red\nsplit n1,n2 | n3"
	for _, view := range figure.Views() {
		spec := figure.Spec{View: view, Script: script}
		want := []string{"Reset", "Open in simulator"}
		if view == "pages" || view == "placements" { // They do not show the run.
			want = nil
		}
		if got := buttons(spec); !slices.Equal(got, want) {
			t.Errorf("%s has %q", view, got)
		}
		wantIn(t, start(t, spec).HTML("/"), "!<input", "!drag to compact", "!>Heal<", "!>Click ")
	}
	got := buttons(figure.Spec{View: "keys", Controls: "put compact", Script: script + "\nbutton Go\nheal"})
	if want := []string{"Write", "Compact all", "Go", "Reset", "Open in simulator"}; !slices.Equal(got, want) {
		t.Errorf("the buttons are %q, want %q", got, want)
	}
}

func TestTextStaysText(t *testing.T) {
	for _, view := range figure.Views() {
		f := start(t, figure.Spec{View: view, Controls: "put", Title: `"><b>`, Script: `
			choice $v <b>: <b> 1
			put '"><b>' '<b>'
			get '"><b>'
			say <b>{value '"><b>'}
			button <b>`})
		wantIn(t, f.HTML(`"><b>`)+f.SVG(figure.Wide), "&lt;b&gt;", "!<b>")
	}
}

func TestCheckRunsEverySection(t *testing.T) {
	r, err := figure.Check(figure.Spec{View: "console", Script: `
		config members=$n
		slider $n Members: 1..5 [3]
		choice $disk Disk: ok as Normal, slow 20 as Slow
		disk n1 $disk
		for i in 1 2; do etcdctl put size ${n}x$i; done
		record size value size
		step Read
		get size
		record read c1.output
		check $n=1 $disk=slow 20
		record alone value size
		expect c1.took > 10`})
	if err != nil || r.Records["size"] != "3x2" || r.Records["read"] != "size\n3x2" || r.Records["alone"] != "1x2" {
		t.Errorf("records %q, error %v", r.Records, err)
	}
	wantIn(t, r.Transcript+r.Logs, "$ get size\nsize\n3x2", "elected leader")
}

func TestPublishingAndTranslatingKeepTheRun(t *testing.T) {
	const script = "# why\nchoice $d Disk: ok as Normal, [slow 2 as Slow]\ncrash n1\nexpect term == 3\nrun 1ms\n" +
		"put a b\n" +
		"expect revision == 2\nsay Done\nstep Go\nheal\ncheck\nput c d"
	if got, want := figure.Labels(script), []string{"Disk", "Normal", "Slow", "Done", "Go"}; !slices.Equal(got, want) {
		t.Errorf("labels %q, want %q", got, want)
	}
	published := figure.Relabel(figure.Published(script), strings.ToUpper)
	wantIn(t, published, "choice $d DISK: ok as NORMAL, [slow 2 as SLOW]", "step GO", "!why", "!revision", "!put c")
	a, b := start(t, figure.Spec{View: "keys", Script: script}), start(t, figure.Spec{View: "keys", Script: published})
	if a.Link() != b.Link() || !strings.Contains(a.Link(), "panel=keys") {
		t.Errorf("the links are %s and %s", a.Link(), b.Link())
	}
}

func TestPicturesAndLanguages(t *testing.T) {
	po, err := os.ReadFile("../../static/vi.po")
	if err != nil {
		t.Fatal(err)
	}
	spec := figure.Spec{View: "keys", Script: "put color red\nget color\nsay Revision {revision}."}
	f := start(t, spec)
	wantIn(t, f.SVG(500), `width="500"`, "Revision 2.", "$\u00a0etcdctl\u00a0get\u00a0color")
	spec.Catalog = string(po)
	wantIn(t, start(t, spec).HTML("/"), "Đặt lại")
	wantIn(t, f.HTML("/"), ">Reset<")
}

func TestEveryEntryPointReturnsAMistake(t *testing.T) {
	broken := figure.Spec{Script: "button Restart\nrestart n1"}
	_, checked := figure.Check(broken)
	_, recorded := figure.Record(broken, figure.Wide, false, nil)
	_, done := start(t, broken).Do("crush n1")
	for name, err := range map[string]error{"Check": checked, "Record": recorded, "Do": done,
		"Press": start(t, broken).Press(0)} {
		if m, is := errors.AsType[*figure.Mistake](err); !is || !strings.HasPrefix(m.Error(), "Line ") {
			t.Errorf("%s returns %#v", name, err)
		}
	}
}

func TestAnEarlyTimedCommandIsNotTooLate(t *testing.T) {
	f, err := figure.New(figure.Spec{Script: "at 1s crash n1\nrun 5s"})
	if err != nil {
		t.Fatal(err)
	}
	wantIn(t, f.Link(), ";1000000+crash+n1")
}
