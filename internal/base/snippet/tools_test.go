package snippet

import (
	"cmp"
	"html"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/yuin/goldmark/v2/parser"
	renderer "github.com/yuin/goldmark/v2/renderer/html"
)

func TestEachSetupIsTheOneThatItsRecipeBuilds(t *testing.T) {
	w := Walkthrough{Home: "https://YOUR-HOST/"}
	for _, r := range w.Recipes() {
		if r.Setup == "" {
			continue
		}
		file := filepath.Join("../../../test/recipes", r.ID, cmp.Or(r.File, "index.html"))
		content, err := os.ReadFile(file)
		if err != nil || !strings.Contains(string(content), r.Setup) {
			t.Errorf("%s (%v) lacks\n%s", file, err, r.Setup)
		}
	}
}

func TestCaptionsSurviveMarkdown(t *testing.T) {
	for _, caption := range []string{"<b>a</b> &amp; *b* _c_ `d` \\*", "# a", "- a", "12. a", "> a", "---", "[a](b)"} {
		var out strings.Builder
		source := []byte(plain(caption))
		if err := renderer.New().Render(&out, source, parser.New().Parse(source)); err != nil {
			t.Fatal(err)
		}
		if want := "<p>" + html.EscapeString(caption) + "</p>\n"; out.String() != want {
			t.Errorf("got %q, want %q", &out, want)
		}
	}
}
