package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Filling in a step's blanks, with the reader's help if there is a choice.

// Blank is a part of a command that the reader can fill in, with a suggestion.
type Blank struct {
	Written string // as on the page
	Value   string
	Choices []Choice // if there is only a fixed set of values
	// Required is set if there is no suggestion, and the command makes no sense without a value.
	Required bool

	planned plan.Blank
	certain bool   // the reader need not be asked
	user    string // whose password it is
}

// Choice is a possible value, and what it stands for.
type Choice struct {
	Value string
	Label msg.Text
}

// fillBlanks puts values into a command, and reports whether it can be run.
func (s *Session) fillBlanks(r *Result) bool {
	// A variable may be part of an alternative that is not chosen, so the variables come second.
	for _, variables := range []bool{false, true} {
		var blanks []Blank
		for _, planned := range r.Step.Blanks {
			if (planned.Form == plan.Variable) != variables || !strings.Contains(r.Text, planned.Written) {
				continue
			}
			if b, isNeeded := s.offer(r, planned); isNeeded {
				b.planned = planned
				blanks = append(blanks, b)
			}
		}
		if r.state != Working || !s.fill(r, blanks) {
			return false
		}
	}
	return true
}

// offer returns a suggestion for a blank, and reports whether it needs a value in this run.
func (s *Session) offer(r *Result, planned plan.Blank) (b Blank, isNeeded bool) {
	switch planned.Form {
	case plan.Choice:
		b = Blank{Written: planned.Written, Value: planned.Options[0]}
		for _, option := range planned.Options {
			b.Choices = append(b.Choices, Choice{Value: option})
		}
		return b, true
	case plan.GatewayAddress:
		return s.passThroughGateway(r, planned), r.state == Working
	case plan.Identifier:
		return s.offerID(r, planned)
	case plan.Variable:
		_, isSet := s.world().Console().Vars(reader()).Get(planned.Variable)
		b = s.suggest(planned)
		b.Required = false // A real shell would expand it to nothing.
		return b, !isSet
	}

	b = s.suggest(planned)
	if b.Required && planned.Form == plan.Optional {
		return Blank{Written: planned.Written, certain: true}, true
	}
	return b, !b.Required || planned.Form == plan.Placeholder
}

// offerID returns this run's ID for one of the author's.
func (s *Session) offerID(r *Result, planned plan.Blank) (b Blank, isNeeded bool) {
	written := planned.Written
	if own := s.values.ids[written]; own != "" {
		return Blank{Written: written, Value: own, certain: true}, own != written
	}
	if planned.Kind == "" || s.isOwnID(written) {
		return b, false
	}
	b = s.suggest(planned)
	if b.Required {
		r.remark(plan.Note,
			msg.New("%s is an ID from the author's run, and this run has none to put in its place", written))
	}
	return b, !b.Required
}

func (s *Session) fill(r *Result, blanks []Blank) bool {
	if i := slices.IndexFunc(blanks, func(b Blank) bool { return b.Required }); i >= 0 && r.block.unattended {
		r.end(Skipped, msg.New("This needs a value for %s", blanks[i].Written))
		return false
	}
	uncertain := slices.ContainsFunc(blanks, func(b Blank) bool { return !b.certain })
	if uncertain && !r.block.unattended && !s.ask(r, Values, blanks) {
		return false
	}

	for _, b := range blanks {
		if b.Value != b.Written {
			s.apply(r, b)
			s.remember(r, b)
		}
	}
	return true
}

func (s *Session) apply(r *Result, b Blank) {
	name := b.planned.Variable
	switch {
	case name != "" && b.Value == "":
		r.guess(msg.New("%s is not set, so it is empty", b.Written))
	case name != "":
		s.quietly(name + "=" + plan.Quote(b.Value))
		r.Replacements = append(r.Replacements, plan.Replacement{Written: b.Written, Value: b.Value, Kind: plan.Guess})
	case slices.Contains(s.values.shownIDs, b.Written): // The page's own output says which one it is.
		r.replace(b.Written, b.Value, plan.Note)
	default:
		r.replace(b.Written, b.Value, plan.Guess)
	}
}

// remember keeps a value for the next command that has the same blank.
func (s *Session) remember(r *Result, b Blank) {
	v := &s.values
	v.guessedAddress = v.guessedAddress || b.planned.Kind == "host" || b.planned.Kind == "endpoint" ||
		b.planned.Form == plan.GatewayAddress
	switch {
	case b.user != "":
		v.passwords[b.user] = b.Value
	case !b.certain && b.Choices == nil && b.Value != "":
		v.chosen[b.Written] = b.Value
	case b.Choices != nil && b.planned.Form == plan.Identifier && !strings.Contains(r.Text, "update"):
		v.ids[b.Written] = b.Value // The URL in an update says more about the member than a reused ID does.
	}
}
