package homework

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
)

// Place says where the student is.
func (s *Session) Place() string {
	set := tr.T("set %d", s.Set.Seed)
	if s.isOver() || s.Screen == Sheet {
		return set
	}
	return subjectName(s.Set.SubjectOf(s.at)) + " · " + tr.T("%d of %d", s.at+1, len(s.problems)) + " · " + set
}

// Nodes returns the question, the summary or the sheet. The page shows a run by itself.
func (s *Session) Nodes() []h.Node {
	switch {
	case s.Screen == Sheet:
		return s.sheet()
	case s.isOver():
		return h.List(s.summary())
	}
	return h.List(s.question())
}

// Announcement returns what a screen reader should say after an answer has been checked.
func (s *Session) Announcement() string {
	if !s.isChecked() || s.Screen != Questions {
		return ""
	}
	return sentences(s.result(), s.problems[s.at].reason(s.explained))
}

func (s *Session) isRight(question int) bool {
	return s.answers[question] == s.problems[question].Key()
}

func (s *Session) result() string {
	if s.isRight(s.at) {
		return tr.T("Correct.")
	}
	return tr.T("Not quite.")
}

func command(verb string, number int) string { return verb + " " + strconv.Itoa(number) }

func heading(text string) h.Node {
	return h.El("h2", h.ID("hw-heading"), h.Attr("tabindex", "-1"), unbroken(text))
}

// unbroken keeps a quoted command on one line, because browsers would break it between the hyphens of its flag.
func unbroken(text string) []h.Node {
	start, end := strings.Index(text, "“"), strings.Index(text, "”")
	if start < 0 || end < start {
		return h.List(text)
	}
	return h.List(text[:start], h.El("span", h.Class("hw-unbroken"), text[start:end]), text[end:])
}

func (s *Session) question() h.Node {
	p, explained := s.problems[s.at], unexplained
	hint := when(p.Several(), tr.T("Choose all that apply."))
	if s.isChecked() {
		explained = s.explained
		hint = when(p.Several(), tr.T("Select any option to see why."))
	}

	options := h.El("div", h.Class("hw-options"+when(p.Several(), " hw-several")+when(hasShortLabels(p), " hw-short")),
		h.Role("group"), h.Attr("aria-labelledby", "hw-heading"))
	for option := range p.Options() {
		options.Add(s.option(p, option))
	}
	return h.El("div", h.Key("question "+s.Set.Fragment()+strconv.Itoa(s.at)),
		h.Class("hw-question"+when(s.isChecked(), " hw-checked")),
		h.El("div", h.Class("hw-prompt"), h.El("p", p.situation()), heading(p.prompt())),
		h.El("div", h.Class("hw-aside"), h.El("div", h.Class("hw-picture"), p.picture(explained)), s.reasonNodes(p)),
		h.El("div", h.Class("hw-answer"), h.If(hint != "", h.El("p", h.Key("hint"), h.Class("hw-hint"), hint)), options),
		s.actions())
}

// hasShortLabels reports whether a question's options fit into one row on a phone.
func hasShortLabels(p problem) bool {
	for option := range p.Options() {
		if len(p.label(option)) > len(name(0)) {
			return false
		}
	}
	return true
}

func (s *Session) option(p problem, option int) h.Node {
	key, label := h.Key(strconv.Itoa(option)), h.El("span", labelNodes(p, option))
	if !s.isChecked() {
		return remote.Button(command("pick", option), key, h.State("aria-pressed", s.picked.Has(option)), label)
	}

	chosen, correct := s.answers[s.at].Has(option), p.Key().Has(option)
	class, mark := "", ""
	switch {
	case chosen && correct:
		class, mark = "hw-good", tr.T("right")
	case chosen:
		class, mark = "hw-bad", tr.T("wrong")
	case correct && p.Several():
		class, mark = "hw-bad", tr.T("missed")
	case correct:
		class, mark = "hw-good", tr.T("the answer")
	}
	return remote.Button(command("explain", option), key, h.Class(class+when(chosen, " hw-chosen")),
		h.If(p.Several(), h.State("aria-current", option == s.explained)), label, h.If(mark != "", h.El("small", " "+mark)))
}

func (s *Session) reasonNodes(p problem) []h.Node {
	if !s.isChecked() {
		return nil
	}
	class := "hw-bad"
	if s.isRight(s.at) {
		class = "hw-good"
	}
	return h.List(h.El("div", h.Class("hw-reason"), h.ID("hw-reason"),
		h.El("p", h.El("b", h.Class(class), s.result()), " ", p.reason(s.explained)),
		remote.Button("show run", h.ID("hw-watch"), h.El("span", h.Decorative(), "▶"), p.run(s.explained).title)))
}

func (s *Session) actions() h.Node {
	next := s.after(s.at)
	onward, label := command("go", next), tr.T("Next question")
	switch {
	case !s.isChecked():
		onward, label = "check", tr.T("Check answer")
	case next == len(s.problems):
		label = tr.T("See the summary")
	}
	isWaiting := !s.isChecked() && s.picked == 0
	return h.El("div", h.Class("hw-actions"),
		remote.Button(onward, h.Key("onward"), h.Class("primary"), h.State("aria-disabled", isWaiting), label),
		h.If(s.at > 0, remote.Button(command("go", s.at-1), h.Key("previous"), h.Class("quiet hw-previous"),
			tr.T("Previous"))),
		h.If(!s.isChecked(), remote.Button(command("go", next), h.Key("skip"), h.Class("quiet"), tr.T("Skip it"))))
}

func (s *Session) summary() h.Node {
	right := 0
	list := h.El("ol")
	for i, p := range s.problems {
		class, mark := "hw-bad", tr.T("wrong")
		switch {
		case s.answers[i] == 0:
			class, mark = "", tr.T("skipped")
		case s.isRight(i):
			class, mark = "hw-good", tr.T("right")
			right++
		}
		list.Add(h.El("li", remote.Button(command("go", i), h.Class(class),
			h.El("span", h.El("b", strconv.Itoa(i+1)+". "+subjectName(s.Set.SubjectOf(i))), " ", unbroken(p.prompt())),
			h.El("small", " "+mark))))
	}
	return h.El("div", h.Key("summary"), h.Class("hw-summary"),
		heading(tr.T("You got %d of %d right", right, len(s.problems))),
		h.El("p", tr.T("Nothing is graded, and your answers are not sent anywhere. Select a question to see it again.")),
		h.El("div", h.Class("hw-again"),
			remote.Button("new", h.Class("primary"), tr.T("Practice with a new set")),
			h.If(right < len(s.problems), remote.Button("retry", tr.T("Retry the ones you missed")))),
		list)
}
