package kubectl

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/recording"
)

// TestRecord carries out the command lines of one recording, which FILE names, and writes it again. Each has an API
// server of its own: what is deleted there may never go, since nobody runs pods or collects garbage.
func TestRecord(t *testing.T) {
	file := os.Getenv("FILE")
	if file == "" {
		t.Fatal("FILE names no recording: make oracle-kubectl does")
	}
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	before, err := recording.Read(string(text))
	if err != nil {
		t.Fatal(file, err)
	}
	after := start(t).record(t, t.TempDir(), before)
	changed := 0
	for i := range after {
		if recording.Write(before[i:i+1]) != recording.Write(after[i:i+1]) {
			changed++
			t.Log("another answer:", after[i].Command)
		}
	}
	if err := os.WriteFile(file, []byte(recording.Write(after)), 0o600); err != nil {
		t.Fatal(err)
	}
	fmt.Printf("oracle-kubectl: %s: %d command lines, %d differ from what was recorded\n", filepath.Base(file), len(after),
		changed)
}

// record carries out the command lines of one recording.
func (c *cluster) record(t *testing.T, home string, lines []recording.Line) []recording.Line {
	first := c.revision()
	after := make([]recording.Line, len(lines))
	var open []*process
	for i, l := range lines {
		after[i] = recording.Line{Above: l.Above, Command: l.Command, Interrupt: l.Interrupt, Stdin: l.Stdin}
		p := begin(t, c, home, &after[i])
		if !l.Interrupt {
			p.end(t, false)
		} else {
			open = append(open, p)
		}
		settle(open)
	}
	for _, p := range open {
		p.end(t, true)
	}
	for i := range after {
		alike(&after[i], first)
	}
	return after
}

// settle waits until those that watch have been silent for a while: nothing shows when kubectl has printed all.
func settle(open []*process) {
	const silence, longest = 400 * time.Millisecond, 20
	for round, said := 0, -1; len(open) > 0 && round < longest; round++ {
		time.Sleep(silence)
		n := 0
		for _, p := range open {
			for _, e := range p.proxy.exchanges() {
				n += 1 + len(e.Events)
			}
		}
		if n == said && n >= len(open) {
			return
		}
		said = n
	}
}

var (
	uids      = regexp.MustCompile(`[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}`)
	instants  = regexp.MustCompile(`20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z`)
	dates     = regexp.MustCompile(`[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} 20\d\d \d\d:\d\d:\d\d [+]0000`)
	ages      = regexp.MustCompile(`(?m) {3}(\d+m)?\d{1,3}s( |$)`)
	revisions = regexp.MustCompile(`\b10[0-4]\d{3}\b`)
	tokens    = regexp.MustCompile(`eyJ[\w-]+`)
	managed   = regexp.MustCompile(`"managedFields":\[.*?\],("name")`)
	logged    = regexp.MustCompile(`(?m)^[IWE]\d{4} .*\n`)
	versions  = strings.NewReplacer("v0.0.0-master+$Format:%H$", "v1.37.2")
	drawn     = regexp.MustCompile(`(timeoutSeconds=)[345]\d\d\b`)
	generated = regexp.MustCompile(`\b(x-)[a-z0-9]{5}\b`)
	events    = regexp.MustCompile(`(fieldSelector=involvedObject)[^& ]*`) // in any order
	addresses = regexp.MustCompile(`127\.0\.0\.1:\d{4,}`)
)

// alike replaces what differs from one recording to the next.
func alike(l *recording.Line, first int64) {
	fix := func(s string) string {
		s = uids.ReplaceAllString(s, "11111111-2222-3333-4444-555555555555")
		s = instants.ReplaceAllString(s, "2026-01-01T00:00:00Z")
		s = dates.ReplaceAllString(s, "Thu, 01 Jan 2026 00:00:00 +0000")
		s = versions.Replace(s) // the binary is built without its number
		s = logged.ReplaceAllString(s, "")
		s = managed.ReplaceAllString(s, "$1")
		s = tokens.ReplaceAllString(s, "TOKEN")
		s = addresses.ReplaceAllString(s, "127.0.0.1:6443")
		s = drawn.ReplaceAllString(s, "${1}300")
		s = generated.ReplaceAllString(s, "${1}drawn")
		s = events.ReplaceAllString(s, "$1")
		return revisions.ReplaceAllStringFunc(s, func(number string) string {
			n, _ := strconv.ParseInt(number, 10, 64)
			return strconv.FormatInt(max(1000+n-first, 999), 10) // what was there before is all of one age
		})
	}
	l.Stdout, l.Stderr = fix(ages.ReplaceAllStringFunc(l.Stdout, young)), fix(l.Stderr)
	for i := range l.Exchanges {
		e := &l.Exchanges[i]
		e.Request, e.Answer = fix(e.Request), fix(e.Answer)
		for j := range e.Events {
			e.Events[j] = fix(e.Events[j])
		}
	}
}

// young replaces an age with the spaces around it, so that what follows stays in its column.
func young(age string) string {
	const five = "   5s"
	if strings.HasSuffix(age, " ") {
		return five + strings.Repeat(" ", len(age)-len(five))
	}
	return five
}

// bytesOf reads a size: 10Mi, 300Ki, 5.
func bytesOf(s string) (int, error) {
	unit := 1
	for suffix, size := range map[string]int{"Ki": 1 << 10, "Mi": 1 << 20} {
		if number, ok := strings.CutSuffix(s, suffix); ok {
			s, unit = number, size
		}
	}
	n, err := strconv.Atoi(s)
	return n * unit, err
}
