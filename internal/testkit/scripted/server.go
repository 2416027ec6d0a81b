package scripted

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Scenario is a kind of reflector and what it is answered.
type Scenario struct {
	Kind, Name string
	Answers    []Answer
	Text       string // as it is written
}

// Kinds are the reflectors that are compared, with what they are set to. None of them leaves what it waits to chance.
func Kinds() map[string]reflector.Config {
	cache := reflector.OfCache()
	cache.Exact = true
	const odd = 99_370 * sim.Millisecond // so that it does not come at the same instant as anything else
	return map[string]reflector.Config{"informer": {Exact: true}, "cache": cache,
		"list first": {Exact: true, ListFirst: true}, "resync": {Exact: true, Resync: odd}}
}

// KindNames returns the names of the kinds, in order.
func KindNames() []string { return slices.Sorted(maps.Keys(Kinds())) }

// Parse reads scenarios, which empty lines separate.
func Parse(text string) ([]Scenario, error) {
	var list []Scenario
	for part := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		s := Scenario{Text: part + "\n"}
		for i, line := range strings.Split(part, "\n") {
			answer, indented := strings.CutPrefix(line, "    ")
			switch {
			case i == 0:
				s.Kind, s.Name, _ = strings.Cut(line, ": ")
			case indented:
				a, err := ParseAnswer(answer)
				if err != nil {
					return nil, fmt.Errorf("%s: %w", s.Name, err)
				}
				s.Answers = append(s.Answers, a)
			}
		}
		list = append(list, s)
	}
	return list, nil
}

// Server answers one reflector, and records requests and answers.
type Server struct {
	strings.Builder
	script []Answer
	chance *rng.Stream // of answers that no script has
	left   int         // how many of them
	newest int64       // the last version that it has sent
}

// NewServer returns the server of a scenario.
func NewServer(s *Scenario) *Server {
	srv := &Server{script: s.Answers}
	fmt.Fprintf(srv, "%s: %s\n", s.Kind, s.Name)
	return srv
}

// Ask takes a request; false: there are no more answers, and the scenario is over.
func (s *Server) Ask(at sim.Time, verb kubeapi.Verb, o kubeapi.Options) (Answer, bool) {
	fmt.Fprintf(s, "%v %s\n", at, describe(verb, o))
	var a Answer
	switch {
	case s.left > 0:
		s.left--
		a = s.draw(verb, o)
	case len(s.script) > 0:
		a, s.script = s.script[0], s.script[1:]
	default:
		return a, false
	}
	if a.Fail == "" && (a.List != nil) != (verb == kubeapi.List) {
		fmt.Fprintf(s, "    %v: the script has no answer to a %v here\n", a, verb)
		return a, false
	}
	fmt.Fprintf(s, "    %v\n", a)
	return a, true
}

// Resync notes that a reflector has had its owner look at everything.
func (s *Server) Resync(at sim.Time) { fmt.Fprintf(s, "%v resync\n", at) }

// End writes what a reflector holds at the end.
func (s *Server) End(objects []string, version string) {
	fmt.Fprintf(s, "= %s\n", strings.Join(append(objects, "version "+version), ", "))
}

func describe(verb kubeapi.Verb, o kubeapi.Options) string {
	s := fmt.Sprintf("%v %q", verb, o.ResourceVersion)
	if o.Match != "" {
		s += " " + o.Match
	}
	if o.SendInitialEvents != "" {
		s += " initial=" + o.SendInitialEvents
	}
	if o.Bookmarks {
		s += " bookmarks"
	}
	if o.Limit != 0 {
		s += fmt.Sprint(" limit=", o.Limit)
	}
	if o.Continue != "" {
		s += " continue=" + o.Continue
	}
	if within := o.Timeout >= 5*sim.Minute && o.Timeout < 10*sim.Minute; within != (verb == kubeapi.Watch) {
		s += " timeout=" + o.Timeout.String()
	}
	return s
}
