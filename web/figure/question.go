package figure

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

const optionsMost = 6

// question is asked before its step plays, and answered afterward, or after a later step that reveals the answer.
type question struct {
	button  int // the index of its step
	text    string
	options []string
	correct []string // those of the options that are
	chosen  string   // the reader's, if any
}

func verifyQuestion(s *walkthrough.Section) error {
	asked := s.Find(walkthrough.Ask)
	options := s.Find(walkthrough.Option, walkthrough.Answer)
	reveals := s.Find(walkthrough.Reveal)
	switch {
	case len(reveals) > 0 && (len(asked) > 0 || s.Heading.Kind != walkthrough.Step):
		return lineOf(reveals[0]).mistake(tr.T("Only a step without a question of its own can reveal an earlier answer."))
	case len(asked) > 0 && s.Heading.Kind != walkthrough.Step:
		return lineOf(asked[0]).mistake(tr.T("Only a step can ask a question. Readers see it before the step plays."))
	case len(asked) > 1:
		return lineOf(asked[1]).mistake(tr.T("A step can ask only one question."))
	case len(options) > 0 && s.Value(walkthrough.Ask) == "":
		return lineOf(options[0]).mistake(tr.T("This answer has no question."))
	case len(options) > optionsMost:
		return lineOf(options[optionsMost]).mistake(tr.T("A question can have at most %d answers.", optionsMost))
	}
	return nil
}

// questionOf returns the question of a step that is about to be pressed, or nil.
func (f *Figure) questionOf(button int) *question {
	s := &f.program.buttons[button]
	text := s.source.Value(walkthrough.Ask)
	if text == "" {
		return nil
	}

	q := &question{button: button, text: f.withValues(text), correct: f.textsOf(s, walkthrough.Answer)}
	if options := s.source.Find(walkthrough.Option, walkthrough.Answer); len(options) > 1 { // One would give it away.
		for _, l := range options {
			q.options = append(q.options, f.withValues(l.Value()))
		}
	}
	return q
}

func (s *section) asks() bool    { return s.source.Value(walkthrough.Ask) != "" }
func (s *section) reveals() bool { return len(s.source.Find(walkthrough.Reveal)) > 0 }

// defers reports whether a later step reveals the answer to a question.
func (p *program) defers(q *question) bool {
	for _, s := range p.buttons[q.button+1:] {
		if s.asks() || s.reveals() {
			return !s.asks()
		}
	}
	return false
}

// ask brings up the question that a section asks or settles.
func (f *Figure) ask(button int) {
	f.asked = f.questionOf(button)
	switch {
	case f.asked != nil:
		f.latestQuestion = f.asked
	case f.program.buttons[button].reveals():
		f.asked = f.latestQuestion
		f.latestQuestion = nil
	}
}

// openQuestion returns the question that has been asked and that a step to come settles, or nil.
func (f *Figure) openQuestion() *question {
	if f.latestQuestion == nil || !f.program.defers(f.latestQuestion) {
		return nil
	}
	return f.latestQuestion
}

// nextQuestion returns the question of the next step, or nil.
func (f *Figure) nextQuestion() *question {
	earlier := 0
	for i, s := range f.program.buttons {
		if s.kind != "step" {
			continue
		}
		if earlier == f.steps {
			return f.questionOf(i)
		}
		earlier++
	}
	return nil
}

func (q *question) optionID(i int) string { return strconv.Itoa(q.button) + "." + strconv.Itoa(i) }

// pressOption plays the next step if an ID names one of its options.
func (f *Figure) pressOption(id string) error {
	q := f.nextQuestion()
	for i := 0; q != nil && i < len(q.options); i++ {
		if q.optionID(i) != id {
			continue
		}
		if err := f.pressSection(q.button); err != nil {
			return err
		}
		f.asked.chosen = q.options[i]
	}
	return nil
}

// verdict says what the answer is, once the step has played. It is "" if there is nothing to say.
func (q *question) verdict() (text, class string) {
	answer := strings.Join(q.correct, " / ")
	switch {
	case answer == "":
		return when(q.chosen != "", tr.T("Your answer: %s", q.chosen)), ""
	case q.chosen == "":
		return tr.T("Answer: %s", answer), ""
	case slices.Contains(q.correct, q.chosen):
		return tr.T("Correct: %s", q.chosen), "ef-right"
	}
	return tr.T("“%s” is not right. The answer is: %s", q.chosen, answer), ""
}

// questionNodes shows the answer to the last step's question, and then the next step's question.
func (f *Figure) questionNodes(disabled any) (nodes []h.Node) {
	midway := f.play.Midway()
	if q := cmp.Or(f.asked, f.openQuestion()); q != nil {
		text, class := q.verdict()
		if q == f.openQuestion() {
			text = when(q.chosen != "", tr.T("Your answer: %s", q.chosen)+" · ") + tr.T("Keep going to find out.")
			class = ""
		}
		nodes = h.List(h.El("p", h.Key("verdict"), h.Class("ef-verdict"), q.text+" ",
			h.If(!midway, h.El("b", h.Class(class), text))))
	}

	q := f.nextQuestion()
	if q == nil || midway {
		return nodes
	}
	next := tr.T("Next: %s", f.program.variables.Expand(f.program.buttons[q.button].label))
	box := h.El("div", h.Key("question"), h.Class("ef-bar ef-question"), h.Role("group"), h.Label(q.text),
		h.El("p", h.El("small", next+" "), q.text))
	for i, option := range q.options {
		box.Add(control(q.optionID(i), h.Attr("data-press", q.optionID(i)), disabled, option))
	}
	return append(nodes, box)
}
