package figure

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/present/slide"
	"github.com/etcdscope/etcdscope/web/internal/present/slideshow"
)

// Only the simulator page may run a script on a player of its own, so this is not part of the package's API.
func init() { slideshow.Load = host }

// hosted is a figure that runs on another host's player. It implements slideshow.Script.
type hosted struct{ figure *Figure }

func host(p *player.Player, script string, choices []int) (slideshow.Script, error) {
	program, err := parse(script)
	if err != nil {
		return nil, err
	}
	for i, position := range choices[:min(len(choices), len(program.variables))] {
		program.variables.Choose(program.variables[i].Name, position)
	}

	f := &Figure{play: p, previewing: true}
	if err := f.load(Spec{Script: script}, program); err != nil {
		return nil, err
	}
	return hosted{f}, f.start()
}

func (h hosted) Restart() error         { return h.figure.start() }
func (h hosted) FollowControls() error  { return h.figure.rerun() }
func (h hosted) KeepsPlace() bool       { return h.figure.steps > 0 || h.figure.has("rerun") }
func (h hosted) Press(button int) error { return h.figure.pressSection(button) }
func (h hosted) Pressed() []int         { return h.figure.trail.buttons }
func (h hosted) Failure() error         { return h.figure.takeFailure() }

func (h hosted) Sections() (list []slideshow.Section) {
	p := h.figure.program
	for _, s := range p.buttons {
		list = append(list, slideshow.Section{Label: p.variables.Expand(s.label), IsStep: s.kind == "step"})
	}
	return list
}

func (h hosted) Notes(button int) string {
	s := &h.figure.program.setup
	if button >= 0 {
		s = &h.figure.program.buttons[button]
	}
	return strings.Join(h.figure.textsOf(s, walkthrough.Note), "\n")
}

func (h hosted) Question(button int) *slide.Question { return h.onSlide(h.figure.questionOf(button)) }

func (h hosted) onSlide(q *question) *slide.Question {
	if q == nil {
		return nil
	}
	return &slide.Question{Text: q.text, Options: q.options, Correct: q.correct,
		Step: q.button + 1, Deferred: h.figure.program.defers(q)}
}

func (h hosted) Setup() string {
	f := h.figure
	lines := []string{"view " + f.spec.View}
	for _, l := range f.program.setup.lines {
		if !strings.HasPrefix(strings.TrimSpace(l.text), "#") {
			lines = append(lines, l.text)
		}
	}
	for _, l := range walkthrough.Parse(f.spec.Script).Lines() {
		if l.Kind == walkthrough.Slider {
			lines = append(lines, l.Text)
		}
	}
	return strings.Join(lines, "\n")
}

func (h hosted) Slide(atRest bool) slide.Slide {
	f := h.figure
	s := slide.Slide{Title: f.spec.Title, Question: h.onSlide(f.asked)}
	for _, p := range f.shownTranscript() {
		s.Output = append(s.Output, slide.Line{Kind: p.kind, Text: p.text})
	}
	if !atRest {
		return s
	}

	s.Points = slices.Clone(f.points)
	s.Caption = f.caption
	if s.Caption == "" {
		s.Caption = f.draw(Wide).Caption.Text
	}
	return s
}
