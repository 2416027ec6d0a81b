package build

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// moduleWithDependencies has one dependency in the browser, and another only in the Windows program.
func moduleWithDependencies(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	for name, text := range map[string]string{
		"go.mod": `module example.com/page
			go 1.27
			require example.com/lib v1.2.3
			require golang.org/x/image v0.1.0
			replace example.com/lib => ./lib
			replace golang.org/x/image => ./image`,
		"LICENSE":                       "our terms",
		"static/font-licenses.txt":      "web font terms",
		"wasm/main.go":                  `package main; import _ "example.com/lib/copied"`,
		"cmd/etcdscope/main.go":         "package main",
		"cmd/etcdscope/main_windows.go": `package main; import _ "golang.org/x/image/font/gofont/gobold"`,

		"lib/go.mod":            "module example.com/lib",
		"lib/LICENSE.md":        "library\r\nterms",
		"lib/NOTICE":            "library notice",
		"lib/copied/COPYING":    "copied terms",
		"lib/copied/license.go": "package copied",
		"lib/unused/LICENSE":    "unused terms",

		"image/go.mod":                     "module golang.org/x/image",
		"image/LICENSE":                    "image terms",
		"image/font/gofont/ttfs/README":    "Go font terms",
		"image/font/gofont/gobold/data.go": "package gobold",
	} {
		write(t, root, name, text)
	}
	return root
}

func TestNoticesCoverWhatIsShipped(t *testing.T) {
	root := moduleWithDependencies(t)
	site, err := SiteNotices(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}
	program, err := ProgramNotices(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}

	type presence struct{ site, program bool }
	both := presence{site: true, program: true}
	for text, want := range map[string]presence{
		"our terms":              both,
		"The Go Authors":         both,
		"web font terms":         both,
		"example.com/lib v1.2.3": both,
		"library\nterms":         both,
		"library notice":         both,
		"copied terms":           both,
		"image terms":            {program: true},
		"Go font terms":          {program: true},
		"unused terms":           {},
		"package copied":         {},
		root:                     {},
	} {
		got := presence{strings.Contains(string(site), text), strings.Contains(string(program), text)}
		if got != want {
			t.Errorf("%q: got %+v, want %+v", text, got, want)
		}
	}
}

func TestDependencyWithoutLicenseIsAnError(t *testing.T) {
	root := moduleWithDependencies(t)
	for _, name := range []string{"lib/LICENSE.md", "lib/copied/COPYING"} {
		if err := os.Remove(filepath.Join(root, name)); err != nil {
			t.Fatal(err)
		}
	}
	_, err := SiteNotices(t.Context(), root)
	if err == nil || !strings.Contains(err.Error(), "no license file for example.com/lib/copied") {
		t.Errorf("got %v, want an error that names the package", err)
	}
}
