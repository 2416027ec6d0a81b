package bundle

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestGallery makes the page of a folder with one script: what it is about, a run that plays, a picture, and the lines
// to copy, in which nothing of the script is markup.
func TestGallery(t *testing.T) {
	scripts, out := t.TempDir(), t.TempDir()
	const script = "# etcdscope 0.1\n# One <b>write</b>.\nconfig members=3 preset=article seed=8\n\n" +
		"run 1s\nput a '<i>'\nrun 1s\n"
	if err := os.WriteFile(filepath.Join(scripts, "kube-first-write.etcd"), []byte(script), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(filepath.Join(out, "lessons"), os.DirFS("../../lessons")); err != nil {
		t.Fatal(err)
	}
	page, err := gallery(scripts, out)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"First write</a>", "<p>One &lt;b&gt;write&lt;/b&gt;.</p>", "put&#43;a&#43;",
		"&amp;play=0", `src="still-kube-first-write.svg"`, "&lt;etcd-scope run=", `lesson="S4" title="Split the network"`} {
		if !strings.Contains(string(page), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	svg, err := os.ReadFile(filepath.Join(out, "still-kube-first-write.svg"))
	if !strings.Contains(string(svg), "&lt;i&gt;") {
		t.Errorf("the picture does not show the write: %v", err)
	}
	list, err := os.ReadFile(filepath.Join(out, "scenarios.json"))
	if !strings.Contains(string(list), `"kube-first-write":"#v=1`) {
		t.Errorf("the list of scenarios is %s: %v", list, err)
	}
	if _, err := gallery("testdata", out); err != nil {
		t.Errorf("a folder without scripts: %v", err)
	}
}
