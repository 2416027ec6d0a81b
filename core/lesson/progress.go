package lesson

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
)

// Progress is how far a person is in a lesson. Also those who are not guided get on: what they did is noticed.
type Progress struct {
	lesson  Lesson
	step    int // that is being done; len(lesson): none
	part    int // of the step
	guided  bool
	done    []bool
	results []string // of the steps that were done here; a step that was done in another session has none
	last    string   // of results

	goals []script.RunUntil // of the step's parts; nil: the step has not begun
	led   bool              // somebody led when it began

	facts    []*strings.Replacer // for each step that was done: the values that its result names
	lastStep int
}

// Begin returns the progress of a person who has done nothing yet.
func Begin(l Lesson) *Progress {
	return &Progress{lesson: l, done: make([]bool, len(l)), results: make([]string, len(l)),
		facts: make([]*strings.Replacer, len(l))}
}

// Lesson returns what there is to do.
func (p *Progress) Lesson() Lesson { return p.lesson }

// Done reports whether a step has been done, and its result; "" if it was done in another session.
func (p *Progress) Done(step int) (done bool, result string) { return p.done[step], p.results[step] }

// Result returns that of the step that was done last; "" before the first step was done.
func (p *Progress) Result() string { return p.last }

// ResultIn is the result of a step in another language, or that of the step that was done last if step is -1.
func (p *Progress) ResultIn(step int, translate func(string) string) string {
	if step < 0 {
		step = p.lastStep
	}
	if p.facts[step] == nil {
		return ""
	}
	return p.facts[step].Replace(translate(p.lesson[step].Result))
}

// Current returns the step that is being done; as many as there are when all have been.
func (p *Progress) Current() int { return p.step }

// Guided returns what a person who asked to be guided has to do now; nil: nothing.
func (p *Progress) Guided() *Part {
	if !p.guided || p.step == len(p.lesson) {
		return nil
	}
	return &p.lesson[p.step].Parts[p.part]
}

// Guide begins to guide a person through a step and those after it; a step that there is not ends it.
func (p *Progress) Guide(step int) {
	if p.guided = step >= 0 && step < len(p.lesson); p.guided {
		p.step = step
		p.Restart()
	}
}

// Know takes in that steps were done in another session.
func (p *Progress) Know(steps []int) {
	for _, s := range steps {
		if s >= 0 && s < len(p.lesson) {
			p.done[s] = true
		}
	}
	p.next(0)
}

// Restart begins the step anew: the run has become another.
func (p *Progress) Restart() { p.part, p.goals = 0, nil }

// next goes on with the first step from one on that has not been done, or else the first of all.
func (p *Progress) next(from int) {
	p.Restart()
	for i := range p.lesson {
		if p.step = (from + i) % len(p.lesson); !p.done[p.step] {
			return
		}
	}
	p.step, p.guided = len(p.lesson), false
}

// Watch looks whether goals are reached at the moment that a run shows. It reports whether the person got on.
func (p *Progress) Watch(r executor.Run) bool {
	if p.step == len(p.lesson) {
		return false
	}
	s := &p.lesson[p.step]
	if p.goals == nil || !p.led {
		p.begin(r, s)
	}
	x := executor.New(r)
	for i := len(s.Parts) - 1; i >= p.part; i-- {
		if reached, _ := x.Reached(p.goals[i]); !reached {
			continue
		}
		if p.part = i + 1; p.part == len(s.Parts) {
			p.facts[p.step], p.lastStep = factsOf(r, "the leader"), p.step
			p.last = p.facts[p.step].Replace(s.Result)
			p.done[p.step], p.results[p.step] = true, p.last
			p.next(p.step + 1)
		}
		return true
	}
	return false
}

// begin reads the step's goals. What they compare with is how things stand now.
func (p *Progress) begin(r executor.Run, s *Step) {
	_, p.led = r.Fact(script.Fact{Name: "leader"})
	p.goals = make([]script.RunUntil, len(s.Parts))
	for i := range s.Parts {
		e, err := script.ParseExpr(expand(s.Parts[i].Goal, r, "none"))
		if err != nil {
			panic(err) // the goals of all lessons are right: held by a test
		}
		p.goals[i].Expr = e
	}
}

// Text writes a text of a lesson with the facts as they are now.
func Text(text string, r executor.Run) string { return expand(text, r, "the leader") }

// named are the facts that lessons name.
var named = [...]string{"leader", "term", "written", "branches"}

// expand writes facts in the places of their names, and absent for one that has no value, which only a leader may lack.
func expand(text string, r executor.Run, absent string) string {
	if !strings.Contains(text, "$") {
		return text
	}
	return factsOf(r, absent).Replace(text)
}

func factsOf(r executor.Run, absent string) *strings.Replacer {
	var pairs []string
	for _, name := range named {
		value, ok := r.Fact(script.Fact{Name: name})
		if !ok {
			value = absent
		}
		pairs = append(pairs, "$"+name, value)
	}
	return strings.NewReplacer(pairs...)
}
