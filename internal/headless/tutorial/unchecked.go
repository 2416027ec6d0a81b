package tutorial

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
)

// Obstacle is a reason why a page that has run without a failure may still be wrong. The values appear in the JSON of
// `etcdscope check`.
type Obstacle string

// The obstacles.
const (
	NothingChecked Obstacle = "nothing-checked" // no command for etcd has run
	StandIn        Obstacle = "stand-in"        // a request went to another cluster than the page's own
	GuessedAddress Obstacle = "guessed-address" // or scheme, so that a wrong one would have worked too
	UnknownAddress Obstacle = "unknown-address" // or scheme: the run has refused it
)

// addressRefusal is how a run without machines refuses an address or a scheme.
var addressRefusal = lazy.Regexp(`(?m)^etcdscope: (?:the address|TLS at|plain HTTP at) `)

// Obstacles returns what has kept a session that Follow has run from checking its page.
func (s *Session) Obstacles() (list []Obstacle) {
	var checked, standIn, unknown bool
	guessed := s.Plan.Start.GuessesAddresses
	for block, a := range s.Attempts {
		if block < 0 {
			continue
		}
		for _, r := range a.Results {
			checked = checked || r.wasChecked()
			standIn = standIn || r.Step.OnStandIn
			guessed = guessed || r.Step.GuessesHost || slices.ContainsFunc(r.remarks, isPairedHost)
			unknown = unknown || addressRefusal().MatchString(r.Printed())
		}
	}

	if standIn {
		list = append(list, StandIn)
	}
	if guessed {
		list = append(list, GuessedAddress)
	}
	if unknown {
		list = append(list, UnknownAddress)
	}
	if !checked && list == nil { // Each of the others says more.
		list = append(list, NothingChecked)
	}
	return list
}

func isPairedHost(remark plan.Remark) bool { return remark.Text.Template == pairedHost }

// wasChecked reports whether a command of the page has told anything about it, unlike an export or a mkdir.
func (r *Result) wasChecked() bool {
	status := r.FinalVerdict().Status
	return !r.IsPreparation() && (status == Failed || status == Differs || status == Ran && r.Step.IsAboutEtcd())
}
