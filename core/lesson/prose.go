package lesson

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Prose are the texts of a lesson in one language.
type Prose struct {
	Title    string
	Observe  string // what the run is like at the start
	Question string
	Options  []string // A, B, C, as the lesson has them
	Act      string   // what to do, with the mouse or by commands
	Stops    []string // what is seen at each of them
	Hints    []string // from one that points the way to one that nearly gives the solution away
	Steps    []string // of a directed lesson: what to do
	Results  []string // and what has come of it
	Checks   []string // of a drill: what each expectation of its verify section means
	Explain  string
	Real     string // what to use or look at on a real cluster
	Source   string // where it is written
	Vary     string // what to change then
	Labels   string // of the controls, in lines of "English => translation"

	Challenge string   // its task
	Notes     []string // one for each of its note and fail lines
	Solved    string   // what there is to learn from its solution
}

// ParseProse reads the texts of a lesson. Its error, of type script.Errors, holds all mistakes with their places.
func ParseProse(text string) (*Prose, error) {
	text, err := script.Decode(text)
	if err != nil {
		return nil, err
	}
	for i, line := range strings.Split(text, "\n") {
		if !utf8.ValidString(line) {
			return nil, script.Errors{script.NewError(i+1, 1, msg.New("This line is not valid UTF-8. Save the file as UTF-8."))}
		}
	}
	list := split(text)
	p := &Prose{Title: strings.TrimSpace(list[0].text)}
	one := map[string]*string{"observe": &p.Observe, "question": &p.Question, "act": &p.Act, "explain": &p.Explain,
		"source": &p.Source, "vary": &p.Vary, "real": &p.Real, "controls": &p.Labels, "challenge": &p.Challenge,
		"solved": &p.Solved}
	var errs script.Errors
	for _, s := range list[1:] {
		text := strings.TrimSpace(s.text)
		to := one[s.name]
		delete(one, s.name)
		if to != nil {
			*to = text
			continue
		}
		switch s.name {
		case string(rune('A' + len(p.Options))):
			p.Options = append(p.Options, text)
		case "stop " + strconv.Itoa(len(p.Stops)+1):
			p.Stops = append(p.Stops, text)
		case "step " + strconv.Itoa(len(p.Steps)+1):
			p.Steps = append(p.Steps, text)
		case "result " + strconv.Itoa(len(p.Results)+1):
			p.Results = append(p.Results, text)
		case "check " + strconv.Itoa(len(p.Checks)+1):
			p.Checks = append(p.Checks, text)
		case "note " + strconv.Itoa(len(p.Notes)+1):
			p.Notes = append(p.Notes, text)
		case "hint " + strconv.Itoa(len(p.Hints)+1):
			p.Hints = append(p.Hints, text)
		default:
			errs = append(errs, script.NewError(s.line-1, 1, msg.New("Unexpected section %q. Use observe, question, act, "+
				"explain, real, source, vary, controls, challenge or solved once each, or the next option letter, step, "+
				"result, check, stop, note or hint.", s.name)))
		}
	}
	if errs != nil {
		return nil, errs
	}
	return p, nil
}

// Label translates a label of the lesson's controls or meters.
func (p *Prose) Label(english string) string {
	for line := range strings.Lines(p.Labels) {
		if from, to, found := strings.Cut(line, "=>"); found && strings.TrimSpace(from) == english {
			return strings.TrimSpace(to)
		}
	}
	return english
}

// Fits reports whether there is exactly one text for each option, stop, step and check of a lesson.
func (p *Prose) Fits(f *File) bool {
	if d := f.Drill; d != nil {
		return d.Cause < len(p.Options) && len(p.Checks) == len(d.Checks())
	}
	if c := f.Challenge; c != nil && len(p.Notes) != len(c.notes) {
		return false
	}
	return len(p.Options) == len(f.Options) && len(p.Stops) == len(f.Stops) && len(p.Steps) == len(f.Steps) &&
		len(p.Results) == len(f.Steps)
}
