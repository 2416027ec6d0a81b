package frontend

import (
	"bytes"
	"compress/gzip"
	"path"
	"regexp"
	"testing"
)

func published(t *testing.T, wasm string) *Bundle {
	t.Helper()
	b, err := Build("../../..", Published, map[string][]byte{"app.wasm": []byte(wasm)})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestTheBundleHoldsEverythingThatItRefersTo(t *testing.T) {
	b := published(t, "wasm")
	reference := regexp.MustCompile(`[\w-]+\.[0-9a-f]{10}\.\w+`)
	for name, content := range b.Files {
		if name != Element && name != Runner && !reference.MatchString(name) {
			t.Errorf("%s has no hash", name)
		}
		if extension := path.Ext(name); extension != ".js" && extension != ".css" {
			continue
		}
		for _, other := range reference.FindAll(content, -1) {
			if b.Files[string(other)] == nil {
				t.Errorf("%s refers to %s, which is missing", name, other)
			}
		}
	}
	if !bytes.Contains(b.Files[b.Name("etcdscope.css")], []byte(b.Name("inter-latin.woff2"))) {
		t.Error("the style sheet does not name its font")
	}
}

func TestNamesChangeWithWhatAFileRefersTo(t *testing.T) {
	one, again, two := published(t, "one"), published(t, "one"), published(t, "two")
	if Hash(one.Files) != Hash(again.Files) {
		t.Error("the same sources give another build")
	}
	if one.Name("boot.js") == two.Name("boot.js") || one.Name("guide.css") != two.Name("guide.css") {
		t.Error("a new binary must rename the scripts, and not the style sheets")
	}
	for name, content := range one.Files {
		if other := two.Files[name]; other != nil && name != Element && name != Runner && !bytes.Equal(content, other) {
			t.Errorf("%s changes under the same name", name)
		}
	}
}

func TestTheSheetsNeedNoNewerBrowser(t *testing.T) {
	b := published(t, "wasm")
	for name := range styleSheets {
		if found := regexp.MustCompile(`(light-dark\(|&).{0,30}`).Find(b.Files[b.Name(name)]); found != nil {
			t.Errorf("%s has light-dark() or nesting: %s", name, found)
		}
	}
	for _, css := range []string{"a{color-scheme:light dark}", "a{color:light-dark(var(--a,rgb(0 0 0)),#fff)}"} {
		if lowered, err := lowerLightDark(css); err == nil {
			t.Errorf("%s is accepted, as %s", css, lowered)
		}
	}
}

func TestTheRunnerIsSmall(t *testing.T) {
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	if _, err := w.Write(published(t, "wasm").Files[Runner]); err != nil || w.Close() != nil {
		t.Fatal(err)
	}
	t.Logf("%s is %d bytes with gzip", Runner, compressed.Len())
	if compressed.Len() > 10_000 {
		t.Error("that is over 10 kB, which every reader of every page that has the tag pays for")
	}
}
