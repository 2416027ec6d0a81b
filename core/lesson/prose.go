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
	Explain  string
	Source   string // where it is written
	Vary     string // what to change then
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
		"source": &p.Source, "vary": &p.Vary}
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
		case "hint " + strconv.Itoa(len(p.Hints)+1):
			p.Hints = append(p.Hints, text)
		default:
			errs = append(errs, script.NewError(s.line-1, 1, msg.New("Unexpected section %q. Use observe, question, act, "+
				"explain, source or vary once each, or the next option letter, stop or hint.", s.name)))
		}
	}
	if errs != nil {
		return nil, errs
	}
	return p, nil
}
