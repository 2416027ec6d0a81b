package tidy

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func writeFiles(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, content := range files {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func preparePages(arguments ...string) (string, error) {
	output, err := exec.Command(filepath.Join(root, ".ci", "pages-site.sh"), arguments...).CombinedOutput()
	return string(output), err
}

func TestPagesKeepsWhatAPinnedEmbedLoads(t *testing.T) {
	kept := map[string]bool{"index.html": true, "embed.html": true, "etcd-scope.js": true, "app.0a1b.wasm": true,
		"en.previews.json": true, "scenarios.json": true, "lessons/S1.txt": true, "docs/diagram.png": true,
		"sample.tar.gz": true, "app.0a1b.wasm.br": false, "app.0a1b.wasm.gz": false, "index.png": false,
		"guide/raft.previews.json": false, "lessons/S1/en.previews.json": false}
	files := map[string]string{}
	for name := range kept {
		files[name] = `<meta property="og:image" content="{home}index.png">`
	}
	release, site, downloads := t.TempDir(), t.TempDir(), t.TempDir()
	writeFiles(t, release, files)
	writeFiles(t, site, files)

	versions := []string{"0.2.0", "0.3.0-rc.1"}
	arguments := []string{site}
	for _, version := range versions {
		archive := filepath.Join(downloads, "etcdscope-site-"+version+".tar.gz")
		if output, err := exec.Command("tar", "-czf", archive, "-C", release, ".").CombinedOutput(); err != nil {
			t.Fatal(string(output), err)
		}
		arguments = append(arguments, archive)
	}
	if output, err := preparePages(arguments...); err != nil {
		t.Fatal(output, err)
	}

	exists := func(path ...string) bool {
		_, err := os.Stat(filepath.Join(path...))
		return err == nil
	}
	for name, want := range kept {
		for _, version := range versions {
			if exists(site, "v", version, name) != want {
				t.Errorf("v/%s/%s: want it kept: %v", version, name, want)
			}
		}
		if exists(site, name) == strings.HasPrefix(name, "app.0a1b.wasm.") {
			t.Errorf("%s: the current site must lose its compressed copies, and nothing else", name)
		}
	}
}

// The file is sparse, so it takes no space.
func TestPagesWarnsAndThenFailsNearTheLimit(t *testing.T) {
	site := t.TempDir()
	writeFiles(t, site, map[string]string{"large": ""})
	for megabytes, want := range map[int64]string{750: "The site", 751: "::warning::", 950: "::warning::",
		951: "::error::"} {
		if err := os.Truncate(filepath.Join(site, "large"), megabytes*1_000_000); err != nil {
			t.Fatal(err)
		}
		output, err := preparePages(site)
		if !strings.HasPrefix(output, want) || (err != nil) != (want == "::error::") {
			t.Errorf("%d MB: got %q, %v", megabytes, output, err)
		}
	}
}
