// Package golden compares what a test has seen with a file that records it. `make transcripts` rewrites the files.
//
// A golden file does not prove that the output is right. It shows every change to a reviewer, including those that no
// assertion anticipated, such as a sentence with its two members swapped. So keep the files readable: write out words,
// and use a digest only for what nobody could review as text, such as coordinates.
package golden

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

// rewrite is the flag's name. The datadriven library has one of the same name and meaning.
const rewrite = "rewrite"

func init() {
	if flag.Lookup(rewrite) == nil {
		flag.Bool(rewrite, false, "rewrite the golden files")
	}
}

// maxReported limits the lines that a failure lists.
const maxReported = 5

var (
	mutex    sync.Mutex
	recorded = map[testing.TB]*strings.Builder{}
)

// Record adds a line to what a test has seen. When the test ends, that is compared with its section of the file
// testdata/golden/TEST.txt, which has one for each subtest.
func Record(t testing.TB, words ...any) {
	mutex.Lock()
	defer mutex.Unlock()
	if recorded[t] == nil {
		recorded[t] = &strings.Builder{}
		t.Cleanup(func() { check(t) })
	}
	fmt.Fprintln(recorded[t], words...)
}

func check(t testing.TB) {
	mutex.Lock()
	defer mutex.Unlock()
	got := recorded[t].String()
	delete(recorded, t)
	if t.Failed() { // It may have stopped halfway.
		return
	}

	top, _, _ := strings.Cut(t.Name(), "/")
	path := filepath.Join("testdata", "golden", top+".txt")
	contents, _ := os.ReadFile(path) // A missing file has no sections.
	sections := parse(string(contents))
	if flag.Lookup(rewrite).Value.String() == "true" {
		sections[t.Name()] = got
		if err := write(path, sections); err != nil {
			t.Error(err)
		}
		return
	}

	want := sections[t.Name()]
	if fusesMultiplication() {
		got = layoutDigest.ReplaceAllString(got, "")
		want = layoutDigest.ReplaceAllString(want, "")
	}
	if got != want {
		t.Errorf("%s has changed. If that is intended, run this test with -rewrite, or `make transcripts`, and review "+
			"the diff.\n%s%s", path, onlyIn("-", want, got), onlyIn("+", got, want))
	}
}

const sectionMark = "==== "

func parse(contents string) map[string]string {
	sections := map[string]string{}
	contents = "\n" + strings.ReplaceAll(contents, "\r\n", "\n")
	for _, section := range strings.Split(contents, "\n"+sectionMark)[1:] {
		name, text, _ := strings.Cut(section, "\n")
		sections[name] = text
	}
	return sections
}

func write(path string, sections map[string]string) error {
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(sections)) {
		parts = append(parts, sectionMark+name+"\n"+sections[name])
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(strings.Join(parts, "\n")), 0o644)
}

// onlyIn lists the first lines of a text that another does not have.
func onlyIn(sign, text, other string) (report string) {
	others := strings.Split(other, "\n")
	count := 0
	for line := range strings.SplitSeq(text, "\n") {
		if count < maxReported && !slices.Contains(others, line) {
			report += sign + " " + line + "\n"
			count++
		}
	}
	return report
}

// Digest stands for a text that is too long to review.
func Digest(text string) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(text))) }

// Layout is Digest for a text with coordinates. It is not compared on processors that round them differently.
func Layout(text string) string { return "layout:" + Digest(unpackLinks(text)) }

var (
	drawing = regexp.MustCompile(`(?s)<svg.*?</svg>`)
	tags    = regexp.MustCompile(`(\s*<[^>]*>\s*)+`)
)

// Markup returns the text of some HTML, without that of its drawings, and a digest of all of it.
func Markup(html string) string {
	text := tags.ReplaceAllString(drawing.ReplaceAllString(html, ""), " | ")
	return Layout(html) + " " + strings.ReplaceAll(strings.Trim(text, " |"), "\n", `\n`)
}

var layoutDigest = regexp.MustCompile(`layout:[0-9a-f]{8}`)

// These are variables so that the compiler cannot do the arithmetic itself.
var tenth, ten = 0.1, 10.0

// fusesMultiplication reports whether x*y + z is rounded once instead of twice, as it is on ARM.
func fusesMultiplication() bool { return tenth*ten-1 != 0 }
