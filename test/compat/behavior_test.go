package compat_test

import (
	"encoding/csv"
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
	"github.com/etcdscope/etcdscope/web/figure"
)

// These tests compare values, and not only names, with what the programs of the later baselines produced.

func output(t *testing.T, args string) string {
	t.Helper()
	code, stdout, stderr := runCLI(strings.Fields(args)...)
	if code != 0 {
		t.Fatalf("etcdscope %s: exit code %d: %s", args, code, stderr)
	}
	return stdout
}

func TestOutputKeepsItsValues(t *testing.T) { forLaterBaselines(t, checkOutputValues) }

func checkOutputValues(t *testing.T, dir string) {
	small := upgraded(t, dir+"scripts/small.etcd")
	model := regexp.MustCompile(`"model":"[^"]*"`)
	// Wording may change, and so may the settings that are named although they are the defaults.
	ignored := regexp.MustCompile(`,"(verb|detail|version|tcp-backoff)":"(\\.|[^"\\])*"| version=3.6| tcp-backoff=false`)
	for args, file := range map[string]string{
		"run -json " + small:                 "trace.jsonl",
		"export -as elle " + small:           "output/small.elle",
		"run -metrics n1 " + small:           "output/small.metrics",
		"config " + dir + "output/etcd.yaml": "output/config.etcd",
	} {
		got := strings.Split(ignored.ReplaceAllString(output(t, args), ""), "\n")
		for _, want := range readLines(t, dir+file) {
			want = model.ReplaceAllString(want, `"model":"`+version.Model+`"`) // a trace names its model
			i := slices.Index(got, ignored.ReplaceAllString(want, ""))
			if i < 0 {
				t.Fatalf("etcdscope %s has lost or moved the line %s", args, want)
			}
			got = got[i+1:]
		}
	}
	for _, want := range readLines(t, dir+"output/hashes.txt") {
		name := want[strings.LastIndex(want, " ")+1:]
		scripts := filepath.Dir(upgraded(t, dir+"scripts/"+name)) + string(filepath.Separator)
		// This script expects what model 0.4 corrects, so only that expectation may fail.
		if dir == second && name == "wrong-address.etcd" {
			if code, _, stderr := runCLI("hash", scripts+name); code != 1 || strings.Count(stderr, name) != 1 ||
				!strings.Contains(stderr, "n3.value a is 1") {
				t.Errorf("%s: exit code %d: %s", name, code, stderr)
			}
			continue
		}
		if dir == second && name == "lock.etcd" { // Model 0.6 corrects a timer, which leaves the journal as it was.
			want = strings.Replace(want, "state 0c42eb9690c39ada", "state 6f808018d95be49b", 1)
		}
		got := output(t, "hash "+scripts+name)
		got = strings.Replace(got, scripts, "", 1)
		if (got != want+"\n") != isCorrected(name) { // A corrected script still has to pass.
			t.Errorf("got  %swant %s", got, want)
		}
	}
}

func readCSV(t *testing.T, text string) [][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	return rows
}

func TestPlanKeepsItsRowsAndNamesThem(t *testing.T) {
	for args, file := range map[string]string{"-size small": "plan-small.csv", "-size etcd -defrag 1h": "plan-etcd.csv"} {
		got := readCSV(t, output(t, "plan -csv "+args))
		forLaterBaselines(t, func(t *testing.T, dir string) {
			checkPlan(t, got, readCSV(t, read(t, dir+"output/"+file)))
		})

		var ids []string
		for _, row := range got[1:] {
			if slices.Contains(ids, row[5]) || row[5] == "" {
				t.Errorf("%s: %q has no ID of its own", args, row)
			}
			ids = append(ids, row[5])
		}
	}
}

// isSameEstimate allows for the planner's two corrections. It simulates etcd 3.7 instead of 3.6, which changes its
// samples a little, and its defragmentation pause has been fitted to real members.
func isSameEstimate(id, got, want string) bool {
	now, err := strconv.ParseFloat(got, 64)
	then, _ := strconv.ParseFloat(want, 64)
	switch id {
	case "defrag_pause":
		then *= 2.5
	case "recommended_disk_throughput", "recommended_defrag_interval": // Both are chosen to keep that pause short.
		return err == nil
	}
	return err == nil && math.Abs(now-then) <= then/10
}

func checkPlan(t *testing.T, got, want [][]string) {
	const (
		value, limit, id = 1, 2, 5
		sentence         = 4 // This column may be reworded, except for its heading.
	)
	if len(got) < len(want) || len(got[0]) < len(want[0]) {
		t.Fatalf("%d rows with the columns %q", len(got), got[0])
	}
	for i, row := range want {
		for column, cell := range row {
			isEstimate := column == value || column == limit
			if isEstimate && i > 0 && isSameEstimate(got[i][id], got[i][column], cell) {
				continue
			}
			if got[i][column] != cell && (column != sentence || i == 0) {
				t.Fatalf("row %d is %q, want %q", i, got[i], row)
			}
		}
	}
}

func TestDiagnoseKeepsItsKeysAndItsCause(t *testing.T) { forLaterBaselines(t, checkDiagnosis) }

func checkDiagnosis(t *testing.T, dir string) {
	_, got, _ := runCLI("diagnose", "-json", dir+"output/nospace.txt")
	want, firstID := read(t, dir+"output/nospace.json"), regexp.MustCompile(`"id": ?"([^"]*)"`)
	if id := firstID.FindStringSubmatch(got); id == nil || id[1] != firstID.FindStringSubmatch(want)[1] {
		t.Errorf("the first cause is %q", id)
	}
	keys := jsonKeys(t, got)
	for _, key := range jsonKeys(t, want) {
		if !slices.Contains(keys, key) {
			t.Errorf("diagnose -json has lost %s", key)
		}
	}
}

func TestInspectKeepsItsKeys(t *testing.T) {
	keys := jsonKeys(t, output(t, "inspect -json ../../static/snapshot/sample.bin"))
	for _, dir := range []string{third, fourth} {
		for _, key := range jsonKeys(t, read(t, dir+"output/inspect.json")) {
			if !slices.Contains(keys, key) {
				t.Errorf("inspect -json has lost %s", key)
			}
		}
	}
}

// figures.json has each script with the link of its run after the setup, and then after each button.
func TestFigureScriptsGiveTheSameRuns(t *testing.T) { forLaterBaselines(t, checkFigures) }

func checkFigures(t *testing.T, dir string) {
	var figures []struct {
		Name string
		figure.Spec
		Links []string
	}
	if err := json.Unmarshal([]byte(read(t, dir+"figures.json")), &figures); err != nil || len(figures) == 0 {
		t.Fatalf("%d figures: %v", len(figures), err)
	}
	for _, recorded := range figures {
		// Only a figure's own expect lines may object to the new defaults.
		if _, err := figure.New(recorded.Spec); err != nil && !strings.Contains(err.Error(), ", expected ") {
			t.Errorf("%s does not open under today's defaults: %v", recorded.Name, err)
		}
		recorded.Script = walkthrough.Pin(recorded.Script, script.FormerDefaults)
		f, err := figure.New(recorded.Spec)
		for i, want := range recorded.Links {
			if i > 0 {
				err = f.Press(i - 1)
			}
			if err != nil {
				t.Fatalf("%s: %v", recorded.Name, err)
			}
			if recorded.Name == "restore" { // Since model 0.6, the restarted members elect a leader sooner.
				want = strings.Replace(want, "&t=24415179", "&t=23617705", 1)
			}
			if !reflect.DeepEqual(runOf(t, f.Link()), runOf(t, want)) {
				t.Errorf("%s after %d presses:\ngot  %s\nwant %s", recorded.Name, i, f.Link(), want)
			}
		}
	}
}

func TestDirectedLessonAndDrillAreStillValid(t *testing.T) { forLaterBaselines(t, checkLessonFiles) }

func checkLessonFiles(t *testing.T, dir string) {
	if got := output(t, "lesson check "+dir+"lessons/F2.txt "+dir+"lessons/O1.txt"); !strings.Contains(got, "O1") {
		t.Errorf("the drill was not checked: %s", got)
	}
}

func TestGuideKeepsItsURLs(t *testing.T) {
	g, err := guide.Load(os.DirFS("../.."))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range linesOf(t, "guide-pages.txt", laterBaselines...) {
		if !slices.ContainsFunc(g.Pages, func(p *guide.Page) bool { return p.Path == path }) {
			t.Errorf("%s is gone", path)
		}
	}
	for _, path := range readLines(t, fourth+"manual-pages.txt") {
		if g.Page(path) == nil {
			t.Errorf("%s is gone", path)
		}
	}
}
