package figurescript

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/playback/player"
)

func TestJoinedLinesAreAMistake(t *testing.T) {
	for _, script := range []string{
		"put color red\nput color blue",
		"put note 'a b'\nget note",
		"get a\nget b",
		"watch color\nput color red",
		"# Two writes\nput a 1\nput a 2",
		"say Watch n1.\ncrash n1",
		"button Crash the leader\ncrash n1",
		"slider $n Members: 1 [3] 5\nconfig members=$n",
		"config members=5\ncrash n3",
		"start cold\nrun 1s",
		"etcdctl put a 1\netcdctl put b 2",
		"kubectl create namespace a\nkubectl get namespaces",
		"kubectl create namespace a\ncrash n1",
		"echo hello\nsay Done.",
	} {
		if err := joined(script); err != nil {
			t.Errorf("%q: %v", script, err)
		}
		_, err := Parse(" " + strings.ReplaceAll(script, "\n", " ") + " ")
		if err == nil || !strings.Contains(err.Error(), "joined") {
			t.Errorf("%q on one line: %v", script, err)
		}
	}
}

func TestOneCommandIsNotJoined(t *testing.T) {
	for _, line := range []string{
		"put mode watch", "put note 'crash n1'", "put get put", "say Try to crash n1", "kubectl -n web get pods",
		"kubectl rollout restart deployment/web", "etcdctl --endpoints n2 get color", "ssh n1 etcdctl member list",
		"kubectl exec etcd-n1 -- etcdctl get a", "lock job etcdctl put a 1", "etcdctl put a 1; etcdctl get a",
		"at 1s crash n1", "ETCDCTL_API=3 etcdctl get a", "timeout 5 etcdctl watch a", "put a 1 && get a",
		"put action defrag", "put next clear", "put version 1", "get version",
		"choice $moment The file: grown as Before, shrunk as After defrag",
	} {
		if err := joined(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
}

// The guide's figures were not written with this check in mind.
func TestTheGuidesScriptsJoinedAndLineByLine(t *testing.T) {
	files, _ := filepath.Glob("../../../../guide/en/*.md")
	errorPages, _ := filepath.Glob("../../../../guide/en/errors/*.md")
	fence, count := regexp.MustCompile("(?s)```figure[^\n]*\n(.*?)```"), 0
	for _, file := range append(files, errorPages...) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range fence.FindAllStringSubmatch(string(text), -1) {
			lines := strings.Split(strings.TrimSpace(match[1]), "\n")
			count++
			if len(lines) > 1 && joined(strings.Join(lines, " ")) == nil {
				t.Errorf("%s: not found to be joined: %.100q", file, match[1])
			}
			for _, l := range lines {
				if err := joined(l); err != nil && l[0] != '#' && !strings.HasPrefix(l, "step ") {
					t.Errorf("%s: %s: %v", file, l, err)
				}
			}
		}
	}
	if count < 40 {
		t.Errorf("only %d figures were found", count)
	}
}

func TestUndefinedNamesAreMistakes(t *testing.T) {
	for _, c := range [][2]string{
		{"put image $version", "Line 1: $version is not defined"},
		{"slider $n Size: 1 2\nput a $n\nbutton Go\nput b \"${m}\"", "Line 4: $m is not defined"},
		{"put a 1\nsay It took $time.", "Line 2: $time is not defined"},
		{"put a 1\ncrash $who", "$who is not defined"},
		{"config members=$sise\nslider $size Members: 1 3",
			"$sise is not defined. The script's sliders and choices are: $size"},
		{"put a 1\nrun $time", "$time is not defined"},
		{"put a 1\nat 5s put b $v", "$v"},
		{"put price '$amount'\nput b \\$c\nsay Set $ETCDCTL_API.", ""},
		{"rev=2\nput a $rev\nexport v=1\nput b $v${w:-2}", ""},
		{"for i in 1 2; do etcdctl put k$i $i; done", ""},
		{"echo a b | while read x y; do echo $y; done", ""},
		{"echo a b | awk '{print $NF}'", ""},
	} {
		_, err := started(c[0])
		if want := c[1]; (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", c[0], err, want)
		}
	}
}

func TestMisplacedDirectionsAreMistakes(t *testing.T) {
	const question = "step Go\nask Why?\nanswer So\n"
	for text, want := range map[string]string{
		"button Go\nask Why?\noption No\nanswer So":                   "Line 2: Only a step can ask",
		question + "option No\nask How?":                              "Line 5: A step can ask only one",
		question + strings.Repeat("option No\n", 6):                   "Line 9: A question can have at most 6",
		question + "option 1\noption 2\noption 3\noption 4\noption 5": "",
		"step Go\nview curve":                                         "Line 2: Only the first view can be a curve",
	} {
		_, err := started(text)
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

// started returns a script whose setup has run.
func started(text string) (*Script, error) {
	p, err := Parse(text)
	if err != nil {
		return nil, err
	}
	sc := &Script{Player: player.New(), Undoable: true}
	if err := sc.Load(Spec{Script: text}, p); err != nil {
		return nil, err
	}
	if err := sc.Start(); err != nil {
		return nil, err
	}
	return sc, sc.Finish()
}
