package tidy

import (
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// interfaceFile has texts that must be translated; englishFile is among those, and is let off.
	interfaceFile = regexp.MustCompile(`^(static/|web/(page|panels|view|scene|engine|class|pace|link)/|` +
		`core/(rule|plan|monitor|compare|config|console|world|lesson)/|core/(watch|kube)/words|` +
		`core/script/(described|fact|flag|load|parse|reader|statement|suggest|words)\.go)`)
	englishFile = regexp.MustCompile(`^web/engine/measure|^core/console/(exec|kubectl)|` +
		`^static/(embed|etcd-scope|worker|offline|paint|motion|language)\.js`)
	// readable is a word with a capital or two words in a row; one small word cannot be told from a name.
	readable = regexp.MustCompile(`^[A-Z][a-z]+\b|\b[a-z]{2,} (\{\} )?[a-z]{2,}\b`)
	// technical is markup, an intent, a command or a source.
	technical = regexp.MustCompile(`[<=§\[]|^(Alt|Shift)\b|--|\.(go|md)\b|` +
		`^(do|op|panel|drawer|onward|zoom|member|message|lesson|target|menu|pill|controller|use) |` +
		`^(etcd|Kubernetes) (API|KEP)|^(etcd|kubernetes) .*/`)
	filling = regexp.MustCompile(`\{=?(\d*)\}`)
)

// composed begins the part of a catalog whose English stands nowhere in the source as a whole.
const composed = "# Put together when the page runs"

// TestCatalogs holds each translation of the interface against the source.
func TestCatalogs(t *testing.T) {
	all, wanted := sourcePhrases(t)
	for line := range strings.Lines(contentOf(t, "testdata/english.txt")) {
		line = strings.TrimSpace(line)
		if wanted[line] == "" && !strings.HasPrefix(line, "#") {
			t.Errorf("testdata/english.txt: the interface has no %q: take it out", line)
		}
		delete(wanted, line)
	}
	names, _ := filepath.Glob(root + "/static/language-*.txt") // the pattern is sound
	if len(names) == 0 {
		t.Fatal("there is no catalog")
	}
	for _, name := range names {
		if found := checkCatalog(contentOf(t, name), all, wanted); found != nil {
			t.Errorf("static/%s (see CONTRIBUTING.md):\n%s", filepath.Base(name), strings.Join(found, "\n"))
		}
	}
}

func contentOf(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// sourcePhrases returns all texts of the source, and those of the interface, each with a file that has it.
func sourcePhrases(t *testing.T) (all, wanted map[string]string) {
	all, wanted = map[string]string{}, map[string]string{}
	add := func(name string, phrases []string) {
		shown := interfaceFile.MatchString(name) && !englishFile.MatchString(name)
		for _, p := range phrases {
			help := name == "core/script/verb.go" && p[0] >= 'A' && p[0] <= 'Z' // not usage or an example
			if all[p] = name; (shown || help) && readable.MatchString(p) && !technical.MatchString(p) {
				wanted[p] = name
			}
		}
	}
	for _, r := range rooms(t) {
		for _, f := range r.sources() {
			add(f.path, goPhrases(f.File))
		}
	}
	names, _ := filepath.Glob(root + "/static/*") // the pattern is sound
	for _, name := range names {
		if ext := path.Ext(name); ext == ".js" || ext == ".html" {
			add("static/"+filepath.Base(name), staticPhrases(name, contentOf(t, name)))
		}
	}
	return all, wanted
}

// checkCatalog finds what is missing, what is stale or twice there, and holes that do not fit.
func checkCatalog(catalog string, all, wanted map[string]string) (found []string) {
	translated := map[string]bool{}
	english, whole := "", true
	for i, line := range strings.Split(catalog, "\n") {
		complain := func(what string) { found = append(found, fmt.Sprintf("line %d: %s: %s", i+1, what, english)) }
		switch {
		case line == "" || line[0] == '#':
			whole = whole && line != composed
		case strings.HasPrefix(line, "  "):
			translated[english] = translated[english] || !strings.HasPrefix(line, "  [")
			if !fills(english, line) {
				complain("want each hole by its number, and no other")
			}
		default:
			if english = line; translated[line] {
				complain("it stands here twice")
			} else if whole && all[line] == "" && line[0] != '@' {
				complain("stale, the source does not say")
			}
		}
	}
	for _, p := range slices.Sorted(maps.Keys(wanted)) {
		if !translated[p] {
			found = append(found, "untranslated, of "+wanted[p]+": "+p)
		}
	}
	return found
}

// fills reports whether a translation has exactly the holes of its English.
func fills(english, translation string) bool {
	var got []string
	for _, m := range filling.FindAllStringSubmatch(translation, -1) {
		got = append(got, m[1])
	}
	slices.Sort(got)
	return slices.Equal(slices.Compact(got), strings.Split("123456789"[:strings.Count(english, hole)], ""))
}

func TestCatalogOffences(t *testing.T) {
	source := map[string]string{"{} of {}": "a.go"}
	const good = "{} of {}\n  {2} {=1}\n"
	for catalog, want := range map[string]string{
		good + composed + "\nOld\n  x": "",
		good + "Old\n  x":              "stale",
		good + good:                    "twice",
		"{} of {}\n  [one] {1} {2}":    "untranslated",
		"{} of {}\n  {1}":              "each hole",
		"{} of {}\n  {1} {3}":          "each hole",
		"{} of {}\n  {} {}":            "each hole",
	} {
		got := strings.Join(checkCatalog(catalog, source, source), "\n")
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%q: want a finding with %q, got %q", catalog, want, got)
		}
	}
}
