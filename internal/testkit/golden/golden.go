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
	"testing"
)

// rewrite is shared with the datadriven library, which registers a flag of this name in the tests that import it.
const rewrite = "rewrite"

func init() {
	if flag.Lookup(rewrite) == nil {
		flag.Bool(rewrite, false, "rewrite the golden files")
	}
}

// maxReported limits the lines that a failure lists.
const maxReported = 5

// Check compares a text with the file testdata/golden/NAME.txt.
func Check(t testing.TB, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", "golden", name+".txt")
	if flag.Lookup(rewrite).Value.String() == "true" {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}

	contents, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v; run `make transcripts` to write it", err)
	}
	want := strings.ReplaceAll(string(contents), "\r\n", "\n")
	if fusesMultiplication() {
		got = layoutDigest.ReplaceAllString(got, "")
		want = layoutDigest.ReplaceAllString(want, "")
	}
	if got != want {
		t.Errorf("%s has changed. If that is intended, run `make transcripts` and review the diff.\n%s%s", path,
			onlyIn("-", want, got), onlyIn("+", got, want))
	}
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

// Layout is Digest for a text with coordinates. Check ignores it on processors that round them differently.
func Layout(text string) string { return "layout:" + Digest(text) }

var layoutDigest = regexp.MustCompile(`layout:[0-9a-f]{8}`)

// These are variables so that the compiler cannot do the arithmetic itself.
var tenth, ten = 0.1, 10.0

// fusesMultiplication reports whether x*y + z is rounded once instead of twice, as it is on ARM.
func fusesMultiplication() bool { return tenth*ten-1 != 0 }

// Tally summarizes a sweep that sees too much to write out. The zero value is empty.
type Tally struct{ kinds map[string]*kind }

type kind struct {
	count         int
	first, digest string
}

// Add notes a text of some kind.
func (t *Tally) Add(name, text string) {
	if t.kinds == nil {
		t.kinds = map[string]*kind{}
	}
	k := t.kinds[name]
	if k == nil {
		k = &kind{first: text}
		t.kinds[name] = k
	}
	k.count++
	k.digest = Digest(k.digest + text)
}

// String has a line for each kind, with a digest of all its texts, their number, and the first of them.
func (t *Tally) String() string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(t.kinds)) {
		k := t.kinds[name]
		fmt.Fprintf(&b, "%s %5d %s\n", k.digest, k.count, strings.ReplaceAll(k.first, "\n", `\n`))
	}
	return b.String()
}
