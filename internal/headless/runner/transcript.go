package runner

import (
	"bufio"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// transcript writes what happens: each line of the script, then the records that it led to, a line each.
//
//	> put /pods/pod1 data1
//	   500.000 ms  c1   calls             put /pods/pod1 data1 at n1
//	   525.000 ms  c1   acknowledged      put /pods/pod1 data1: OK, revision 2
//	               c1   prints            OK
//
// What etcdctl prints stands below the record that it comes from: "prints" on standard output, "complains" on standard
// error, "exits" if not with 0. Its lines are for people. Programs read the journal as JSON.
type transcript struct {
	out     *bufio.Writer // nil: nobody reads it
	verbose bool
	only    []string
	world   *world.World
	next    uint64 // the first record that has not been printed
	printed int    // the same of what etcdctl printed
	lost    uint64 // records that were gone before they could be printed
}

func newTranscript(o Options, w *world.World) *transcript {
	t := &transcript{verbose: o.Verbose, only: o.Only, world: w, next: w.Journal().First(),
		printed: w.Console().Printed().First()}
	if o.Out != nil {
		t.out = bufio.NewWriter(o.Out)
	}
	return t
}

func (t *transcript) printf(format string, args ...any) {
	if t.out != nil {
		// a bufio.Writer keeps its first error; who reads the transcript sees that it ends
		fmt.Fprintf(t.out, format, args...)
	}
}

// line prints the line of the script that is carried out.
func (t *transcript) line(s script.Statement) { t.printf("> %v\n", s) }

// check prints what came of a demand.
func (t *transcript) check(c executor.Check) {
	switch {
	case c.Holds:
		t.printf("  ok: %s\n", c.Seen)
	case c.Pos.Line > 0:
		t.printf("  FAILED, line %d: %s\n", c.Pos.Line, c.Seen)
	default:
		t.printf("  FAILED: %s\n", c.Seen)
	}
}

// catchUp prints what has happened since it was last called.
func (t *transcript) catchUp() {
	j := t.world.Journal()
	if t.out == nil {
		t.next, t.printed = j.Next(), t.world.Console().Printed().Len()
		return
	}
	if first := j.First(); t.next < first {
		t.lost += first - t.next
		t.next = first
	}
	for ; t.next < j.Next(); t.next++ {
		t.print(t.next)
		if r := j.At(t.next); (t.verbose || r.Kind != journal.Received && !r.Routine()) && t.about(r) {
			t.printf("%14s  %-3v  %-20s %s\n", instant(r.At), r.Where, r.Verb(), r.Detail())
		}
	}
	t.print(t.next)
}

// print writes what etcdctl had printed before a record.
func (t *transcript) print(seq uint64) {
	all := t.world.Console().Printed()
	for t.printed = max(t.printed, all.First()); t.printed < all.Len() && all.Ref(t.printed).Seq <= seq; t.printed++ {
		s := all.Ref(t.printed)
		if len(t.only) > 0 && !slices.Contains(t.only, s.Client.String()) {
			continue
		}
		out, err, exit := s.Text()
		for _, n := range s.Notes() {
			t.lines(s, "notes", strings.TrimSuffix(n, ".")+".\n")
		}
		t.lines(s, "prints", out)
		t.lines(s, "complains", err)
		if s.Done && exit != 0 {
			t.lines(s, "exits", strconv.Itoa(exit)+"\n")
		}
	}
}

func (t *transcript) lines(s *console.Printed, verb, text string) {
	for line := range strings.Lines(text) {
		t.printf("%14s  %-3v  %-20s %s\n", "", s.Client, verb, strings.TrimSuffix(line, "\n"))
	}
}

func (t *transcript) end() {
	t.catchUp()
	if t.lost > 0 {
		t.printf("(%d events omitted)\n", t.lost)
	}
	t.flush()
}

func (t *transcript) flush() {
	if t.out != nil {
		_ = t.out.Flush() // as above
	}
}

// about reports whether a record happened at one of the hosts that the transcript is about. A broken rule is always
// printed.
func (t *transcript) about(r *journal.Record) bool {
	return len(t.only) == 0 || r.Kind == journal.Violated || slices.Contains(t.only, r.Where.String())
}

// instant writes a time as transcripts do: in milliseconds, so that a column of them can be compared at a glance.
func instant(t sim.Time) string {
	return fmt.Sprintf("%d.%03d ms", t/sim.Millisecond, t%sim.Millisecond)
}
