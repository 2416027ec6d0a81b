package lesson

import (
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
)

// Drill is what an on-call drill has instead of options and a goal.
type Drill struct {
	Cause  int   // the option that names it, from 0
	Fault  Scene // the end of the start, which stays hidden until the debrief
	Repair Scene // the solution
	Verify Scene // runs when the person hands the cluster back; each of its expectations is one check

	values *strings.Replacer
	causes []string // the letters of the options that the seed chooses among
	keep   []string // the prefixes of the keys whose writes must not be lost
}

// Fill replaces the drill's variables in a text with their values.
func (d *Drill) Fill(text string) string { return d.values.Replace(text) }

// forCause empties the lines that are marked for another cause, as in "[B] wipe n1", and unmarks the rest.
func (d *Drill) forCause(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		for _, letter := range d.causes {
			if rest, marked := strings.CutPrefix(line, "["+letter+"] "); marked && int(letter[0])-'A' == d.Cause {
				lines[i] = rest
			} else if marked {
				lines[i] = ""
			}
		}
	}
	return strings.Join(lines, "\n")
}

// Narrate returns the texts for this variation's cause.
func (d *Drill) Narrate(all *Prose) *Prose {
	p, choose := *all, func(text string) string { return strings.TrimSpace(d.forCause(text)) }
	p.Explain, p.Real, p.Hints = choose(p.Explain), choose(p.Real), nil
	for _, hint := range all.Hints {
		p.Hints = append(p.Hints, choose(hint))
	}
	return &p
}

// Checks returns the expectations that decide whether the cluster is repaired.
func (d *Drill) Checks() []script.Statement {
	return slices.DeleteFunc(slices.Clone(d.Verify.Script), func(s script.Statement) bool {
		_, is := s.(script.Expect)
		return !is
	})
}

// drill reads the causes, the keys to keep, and lines such as "$down $up: n1 n2, n2 n3". The seed picks one cause, and
// one set of values from each line.
func (p *parser) drill(s part, seed uint64) {
	d, pairs := &Drill{Cause: -1}, []string{"$seed", strconv.FormatUint(seed, 10)}
	for i, line := range strings.Split(s.text, "\n") {
		left, right, _ := strings.Cut(line, ":")
		names, sets := strings.Fields(left), strings.Split(right, ",")
		h := fnv.New32a()
		_, _ = h.Write([]byte(left + pairs[1])) // A hash accepts all bytes.
		switch values := strings.Fields(sets[int(h.Sum32()>>8)%len(sets)]); {
		case isBlank(line):
		case len(names) > 1 && names[0] == "cause" && len(strings.Join(names[1:], "")) == len(names)-1:
			d.causes = names[1:]
			d.Cause = int(d.causes[rng.NewNoise(seed, "cause").At(0, len(d.causes))][0]) - 'A'
		case len(names) > 1 && names[0] == "keep":
			d.keep = append(d.keep, strings.Fields(line)[1:]...)
		case len(names) == len(values) && strings.HasPrefix(line, "$"):
			for k, name := range names {
				pairs = append(pairs, name, values[k])
			}
		default:
			p.fail(s.line+i, "Expected a line such as \"cause B\" or \"$down $up: n1 n2, n2 n3\".")
		}
	}
	d.values, p.file.Drill = strings.NewReplacer(pairs...), d
}

func (p *parser) drillPart(s part) {
	d := p.file.Drill
	s.text = d.Fill(d.forCause(s.text))
	switch s.name {
	case "start":
		p.file.Start = p.scene(s).Script
	case "fault":
		d.Fault = p.scene(s)
	case "solution":
		d.Repair = p.scene(s)
		p.file.Solution = d.Repair.Script
	case "verify":
		d.Verify = p.scene(s)
	case "panel":
		p.file.Panel = strings.TrimSpace(s.text)
	default:
		p.fail(s.line-1, "Unknown section %q. A drill has start, fault, solution, verify and panel.", s.name)
	}
}

// Ledger begins to follow the writes that the repair must keep. Call it when the start has run.
func (d *Drill) Ledger(w *world.World) *fact.Ledger { return fact.NewLedger(w, d.keep) }

// Keeps reports whether the last check is about the writes that the repair must keep.
func (d *Drill) Keeps() bool { return len(d.keep) > 0 }

// Verify begins to check whether the cluster of a drill is repaired.
func (t *Taking) Verify(r executor.Run) *Performance { return t.perform(r, &t.file.Drill.Verify) }

// Judge returns which checks of a drill have passed, once they have all run. It is done if they all have.
func (t *Taking) Judge(p *Performance) (passed []bool) {
	return t.JudgeWith(p, t.file.Drill.Ledger(p.run.World()))
}

// JudgeWith is like Judge, with a ledger that has followed the repair. The last check fails if a write was lost.
func (t *Taking) JudgeWith(p *Performance, l *fact.Ledger) (passed []bool) {
	for _, s := range t.file.Drill.Checks() {
		passed = append(passed, slices.ContainsFunc(p.Checks(), func(c executor.Check) bool {
			return c.Holds && c.Pos == s.Where()
		}))
	}
	if lost, _ := l.Lost(p.run.World()); lost != nil {
		passed[len(passed)-1] = false
	}
	t.done = !slices.Contains(passed, false)
	return passed
}

// PassedBefore stands in for Judge in a drill that is resumed after all its checks have passed.
func (t *Taking) PassedBefore() (passed []bool) {
	t.done = true
	return slices.Repeat([]bool{true}, len(t.file.Drill.Checks()))
}
