package guide

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
)

// The tests in this file are about the real guide. They share it, so that each figure is checked once.
var loadReal = sync.OnceValues(func() (*Guide, error) { return Load(os.DirFS("../../..")) })

func realGuide(t *testing.T) *Guide {
	t.Helper()
	g, err := loadReal()
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func TestTheProseIsTrue(t *testing.T) {
	g := realGuide(t)
	if err := g.Check(g.Pages...); err != nil {
		t.Error(err)
	}
}

func TestTheGuideBuilds(t *testing.T) {
	files, err := realGuide(t).Files()
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"guide/index.html", "guide/errors/index.html", "guide/recipes.html"} {
		// The simulator links to these.
		if files[name] == nil {
			t.Errorf("%s is missing", name)
		}
	}
	for _, want := range []string{`<em class="g-color g-watch">watches</em>`, "<h3>What is on disk</h3>", " autoplay\n"} {
		if !bytes.Contains(files["guide/index.html"], []byte(want)) {
			t.Errorf("the first page lacks %q", want)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(name, ".previews.json") { // They have every figure, after each of its first presses.
			golden.Record(t, golden.Layout(string(files[name])), name)
		}
	}
	// The previews have the commands of every step.
	unreal := regexp.MustCompile(`ef-typed\\"[^"]*(--(client|size|endpoint)\b|txn if|member (remove|promote) n\d)`)
	for name, content := range files {
		if command := unreal.Find(content); command != nil {
			t.Errorf("%s has the simulator's own syntax after a prompt: %s", name, command)
		}
	}
	// A picture that grew would push a control away from under the reader's pointer.
	size := regexp.MustCompile(`viewBox=\\"0 0 (\d+)\S* ([\d.]+)`)
	for name, content := range files {
		if !strings.HasSuffix(name, ".previews.json") {
			continue
		}
		first := map[string]string{}
		for _, m := range size.FindAllStringSubmatch(string(content), -1) {
			first[m[1]] = cmp.Or(first[m[1]], m[2])
			if m[2] != first[m[1]] {
				t.Errorf("%s: at a width of %s, the picture grows from %s to %s", name, m[1], first[m[1]], m[2])
				break
			}
		}
	}
}

func TestTheChaptersCoverTheArticle(t *testing.T) {
	var rows, covered []string
	for n := range 25 {
		rows = append(rows, fmt.Sprint("A", n+1))
	}
	for _, p := range realGuide(t).Pages {
		if p.kind == chapter {
			covered = append(covered, p.Covers...)
		}
	}
	slices.Sort(rows)
	covered = slices.Compact(slices.Sorted(slices.Values(covered)))
	if !slices.Equal(covered, rows) {
		t.Errorf("the chapters cover %v, want A1 to A25", covered)
	}
}

func TestEveryPageIsTranslated(t *testing.T) {
	g := realGuide(t)
	for _, p := range g.Pages {
		for _, l := range languages {
			if g.in(l, p) == nil {
				t.Errorf("%s has no translation in %s", p.Source, l.Name)
			}
		}
	}
}
