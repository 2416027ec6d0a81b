package frontend

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
)

func TestTheBundleHoldsEverythingThatItRefersTo(t *testing.T) {
	files, err := Of("../../..").Bundle()
	if err != nil {
		t.Fatal(err)
	}
	css := string(files["etcdscope.css"])
	fonts := regexp.MustCompile(`url\("?(?:\./)?([^")]+\.woff2)`).FindAllStringSubmatch(css, -1)
	if len(fonts) == 0 || strings.Contains(css, "@import") {
		t.Fatalf("the stylesheet is not bundled: %.200s", css)
	}
	for _, font := range fonts {
		if len(files[font[1]]) == 0 {
			t.Errorf("%s is missing", font[1])
		}
	}
}

func TestTheSheetsNeedNoNewerBrowser(t *testing.T) {
	files, err := Of("../../..").Bundle()
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range sheets {
		if found := regexp.MustCompile(`.{0,30}(light-dark\(|&).{0,30}`).Find(files[name]); found != nil {
			t.Errorf("%s has light-dark() or nesting: %s", name, found)
		}
	}
	for _, css := range []string{"a{color-scheme:light dark}", "a{color:light-dark(var(--a,rgb(0 0 0)),#fff)}"} {
		if lowered, err := lowerLightDark(css); err == nil {
			t.Errorf("%s is accepted, as %s", css, lowered)
		}
	}
}

// Scripts are published as they are written. esbuild refuses, or rewrites, syntax that the oldest browsers lack.
func TestTheScriptsNeedNoNewerBrowser(t *testing.T) {
	names, _ := filepath.Glob("../../../static/*.js")
	if len(names) == 0 {
		t.Fatal("there are no scripts")
	}
	for _, name := range names {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		old := api.Transform(string(source), api.TransformOptions{Engines: oldestBrowsers,
			Supported: map[string]bool{
				"top-level-await":                 false, // WebKit bug 242740
				"regexp-unicode-property-escapes": true,  // esbuild asks for the latest version of Unicode
			}})
		if len(old.Errors) > 0 || !bytes.Equal(old.Code, api.Transform(string(source), api.TransformOptions{}).Code) {
			t.Errorf("%s uses syntax that is too new %s", name, api.FormatMessages(old.Errors, api.FormatMessagesOptions{}))
		}
	}
}
