package compat_test

import (
	"reflect"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// These tests open what was stored without preset, version or tcp-backoff, before their defaults changed.

// Each line of walkthroughs.txt has a name, a link, and the run that its first step led to.
func TestWalkthroughLinksKeepTheirSettings(t *testing.T) {
	for _, line := range readLines(t, released+"walkthroughs.txt") {
		fields := strings.Fields(line)
		old, err := walkthrough.ParseLink(fields[1])
		if err != nil {
			t.Fatal(err)
		}
		if again, err := walkthrough.ParseLink(old.Fragment()); err != nil || again.Script != old.Script {
			t.Errorf("%s changes when it is shared again: %q (%v)", fields[0], again.Script, err)
		}

		f, err := figure.New(figure.Spec{Script: old.Script})
		if err == nil {
			err = f.Press(0)
		}
		if err != nil {
			t.Fatalf("%s: %v", fields[0], err)
		}
		if !reflect.DeepEqual(runOf(t, f.Link()), runOf(t, fields[2])) {
			t.Errorf("%s:\ngot  %s\nwant %s", fields[0], f.Link(), fields[2])
		}
	}
}

// runOf returns the run in a link as today's release would store it.
func runOf(t *testing.T, fragment string) link.Run {
	t.Helper()
	run := decodeLink(t, fragment)
	settings, err := run.Settings()
	if err != nil {
		t.Fatal(err)
	}
	run.Model = ""
	run.Config = link.ConfigOf(settings)
	return run
}

func TestARecordingKeepsItsSettings(t *testing.T) {
	if got := output(t, "import "+released+"recording.rec"); !strings.Contains(got, "replays exactly") {
		t.Error(got)
	}
}

func TestAnUnfinishedLessonGoesOnWithItsSettings(t *testing.T) {
	storage := readStorage(t, released+"storage.json")
	lesson := currentLesson(t, "G2", storage)
	lesson.Step, lesson.Run = wire.Act, strings.Fields(storage.LocalStorage["etcdscope.lesson.G2"])[3]
	o := openWith(t, wire.Action{Kind: wire.Learn, Lesson: lesson})
	if run := o.frame.Run; o.frame.Card.Rewritten || run.Etcd != "3.6" || run.Warning != "" {
		t.Errorf("it resumes on etcd %s, with the warning %q\n%s", run.Etcd, run.Warning, o.console)
	}

	o = openWith(t, wire.Action{Kind: wire.Learn, Lesson: currentLesson(t, "G2", storage)})
	if o.frame.Run.Etcd == "3.6" {
		t.Error("it starts afresh on etcd 3.6")
	}
}

func TestAnOldLinkIsStoredAgainWithAllThreeSettings(t *testing.T) {
	o := openLink(t, "#v=1&members=5&clients=2&preset=article&seed=1&a=1000000+put+color+red&t=2000000")
	for _, setting := range []string{"&preset=article&", "&version=3.6&", "&tcp-backoff=false&"} {
		if !strings.Contains(o.kept.Link, setting) {
			t.Errorf("%s lacks %s", o.kept.Link, setting)
		}
	}
}
