package bundle

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestScenariosHaveAnAnchorAndARun(t *testing.T) {
	scripts, out := t.TempDir(), t.TempDir()
	const script = "# etcdscope 0.1\n# One <b>write</b>.\nconfig members=3 preset=article seed=8\n\n" +
		"run 1s\nput a '<i>'\nrun 1s\n"
	if err := os.WriteFile(filepath.Join(scripts, "kube-first-write.etcd"), []byte(script), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(filepath.Join(out, "lessons"), os.DirFS("../../../lessons")); err != nil {
		t.Fatal(err)
	}
	if err := WriteScenarios(scripts, filepath.Join(out, "gallery.html")); err != nil {
		t.Fatal(err)
	}
	for name, wanted := range map[string][]string{
		"gallery.html": {`id="kube-first-write"><a href="./#v=1`, "One &lt;b&gt;write&lt;/b&gt;.", "put&#43;a&#43;",
			"&amp;play=0", `id="S4"><a href="./lessons/S4/"`, `href="guide/"`,
			`can still write?<span id="D1"></span><span id="D2"></span></li>`},
		"gallery-split.svg":       {"3 of 5: has quorum", "image = v3", "stale", "never committed"},
		"gallery-scale.svg":       {"4 of 4 pods are running"},
		"gallery-outage.svg":      {"no quorum", "waiting 4"},
		"gallery-failover.svg":    {"new term", "image = v2"},
		"gallery-watcher.svg":     {"was compacted"},
		"gallery-full.svg":        {"NOSPACE alarm"},
		"gallery-leader-disk.svg": {"Longest step: leader"},
		"scenarios.json":          {`"kube-first-write":"#v=1`},
	} {
		text, err := os.ReadFile(filepath.Join(out, name))
		for _, want := range wanted {
			if !strings.Contains(string(text), want) {
				t.Errorf("%s lacks %q: %v", name, want, err)
			}
		}
	}
	if err := WriteScenarios("testdata", filepath.Join(out, "gallery.html")); err != nil {
		t.Errorf("a directory without scripts: %v", err)
	}
}
