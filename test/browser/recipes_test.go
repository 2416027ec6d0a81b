package browser

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// recipes has a folder for each tool that docs/embedding.md says how to embed with.
var recipes = filepath.Join("..", "recipes")

// openRecipe serves a folder as a site of its own, with the simulator where the recipe says YOUR-HOST. Its page counts
// in shifts how much of it has moved by itself.
func openRecipe(t *testing.T, dir string) *drive.Page {
	t.Helper()
	files := fstest.MapFS{"favicon.ico": {}}
	host := httptest.NewServer(http.FileServerFS(files))
	t.Cleanup(host.Close)
	tree := os.DirFS(dir)
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(tree, name)
		text = bytes.ReplaceAll(text, []byte("https://YOUR-HOST/"), []byte(site.URL))
		files[name] = &fstest.MapFile{Data: bytes.ReplaceAll(text, []byte("https://YOUR-SITE"), []byte(host.URL))}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return chromium.Open(t, host.URL, drive.Setting{Before: `window.shifts = 0;
		if (window.PerformanceObserver?.supportedEntryTypes.includes('layout-shift'))
			new PerformanceObserver(list => list.getEntries().forEach(e => { shifts += e.value; }))
				.observe({ type: 'layout-shift', buffered: true });`})
}

const simulator = "document.querySelector('etcd-scope')?.port"

func figureSays(text string) string {
	return fmt.Sprintf("document.querySelector('etcd-scope').shadowRoot.innerHTML.includes(%q)", text)
}

// TestPlainRecipes opens the recipes that need no tool.
func TestPlainRecipes(t *testing.T) {
	t.Parallel()
	p := openRecipe(t, filepath.Join(recipes, "html"))
	p.Wait("the figure", figureSays("image at revision 3: v2"))

	course := coursePage{openRecipe(t, filepath.Join(recipes, "iframe"))}
	course.shows(".hw-prompt", "Which servers could be elected")

	p = openRecipe(t, filepath.Join(recipes, "notebook"))
	p.ClickText("button", "Read the color")
	p.Wait("the figure's output", "answer.value === 'red'")
	p.Wait("the first simulator", "three.port")
	p.ClickText("button", "one may crash")
	p.Wait("n1 to crash", "(three.getState().then(s => { window.state = s; }), window.state?.members[0].up === false)")
	for _, id := range []string{"five", "single"} {
		p.ClickAt(drive.Eval[drive.Point](p, fmt.Sprintf(`(() => { const b = %s.shadowRoot.querySelector('button');
			b.scrollIntoView({ block: 'center' }); const r = b.getBoundingClientRect();
			return { X: r.x + r.width / 2, Y: r.y + r.height / 2 }; })()`, id)))
		p.Wait("the simulator "+id, id+".port")
	}
}

// TestRecipesAreAsWritten compares docs/embedding.md with the sites that are tried: every block of code below the
// heading of a tool stands in a file of its folder.
func TestRecipesAreAsWritten(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("..", "..", "docs", "embedding.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, list, _ := strings.Cut(string(text), "\n## Recipes\n")
	list, _, _ = strings.Cut(list, "\n## ")
	folder := regexp.MustCompile(`\(\.\./test/recipes/(\w+)\)`)
	block := regexp.MustCompile("(?s)```\\w*\n(.*?)```")
	page, err := os.ReadFile(filepath.Join(recipes, "html", "index.html"))
	if err != nil || !bytes.Contains(page, block.FindSubmatch(text)[1]) {
		t.Errorf("test/recipes/html does not have the lines with which the document begins (%v)", err)
	}
	told := map[string]bool{}
	for _, recipe := range strings.Split(list, "\n### ")[1:] {
		title, _, _ := strings.Cut(recipe, "\n")
		m := folder.FindStringSubmatch(recipe)
		if m == nil {
			t.Errorf("%s: no link to a folder of test/recipes", title)
			continue
		}
		told[m[1]] = true
		var all strings.Builder
		err := filepath.WalkDir(filepath.Join(recipes, m[1]), func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			src, err := os.ReadFile(name)
			all.Write(src)
			return err
		})
		if err != nil {
			t.Error(err)
		}
		for _, code := range block.FindAllStringSubmatch(recipe, -1) {
			if !strings.Contains(all.String(), code[1]) {
				t.Errorf("%s: test/recipes/%s does not have\n%s", title, m[1], code[1])
			}
		}
	}
	entries, err := os.ReadDir(recipes)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if e.IsDir() && !told[e.Name()] {
			t.Errorf("docs/embedding.md does not speak of test/recipes/%s", e.Name())
		}
	}
}

// TestRecipeOfSlides presses the same key for the deck and for the simulator. npm has reveal.js.
func TestRecipeOfSlides(t *testing.T) {
	if out, err := exec.Command(filepath.Join(recipes, "build.sh"), "revealjs").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	p := openRecipe(t, filepath.Join("..", "..", "build", "recipes", "revealjs"))
	slide := func(want int) {
		t.Helper()
		p.Wait(fmt.Sprint("slide ", want), fmt.Sprint("Reveal.isReady() && "+
			"!document.querySelector('section.present').getAnimations().length && Reveal.getIndices().h === ", want))
	}
	at := func() float64 { // a request is answered when all before it is done
		return drive.Eval[float64](p, `((e) => e.pause().then(() => e.getState()))(document.querySelector('etcd-scope'))
			.then((s) => s.at)`)
	}
	slide(0)
	p.Press(kb.ArrowRight)
	p.Wait("the simulator", simulator)
	slide(1)
	before := at()
	p.Press(kb.ArrowRight)
	slide(2)
	p.Press(kb.ArrowLeft)
	slide(1)
	if now := at(); now != before {
		t.Errorf("the deck's keys moved the simulator from %v to %v ms", before, now)
	}
	p.WaitInFrame("the page to work", working)
	p.Click("etcd-scope")
	p.WaitInFrame("the focus", "document.hasFocus()")
	p.Press(kb.ArrowRight)
	p.WaitInFrame("the simulator's key to move it", "+document.getElementById('seek').value === 10000")
	slide(1)
	p.ClickAt(drive.Point{X: 5, Y: 5})
	p.Press(kb.ArrowRight)
	slide(2)
}
