package lesson

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Challenge ends a directed lesson. The learner takes over its cluster, and any commands that reach the goal count.
type Challenge struct {
	Setup    Scene
	Offers   []Offer
	Slider   *controls.Control // nil if there is none
	Solution []string          // one move each: a command, or a value of the slider
	Mistakes [][]string        // tempting moves that must not reach the goal

	goal   script.Expr
	notes  []note
	settle sim.Time // how long the cluster runs after each command
	trial  string   // the script that the slider runs
}

// Offer is a command that a click on a shape offers. It may quote facts.
type Offer struct{ Shape, Command string }

// note is a state that the lesson comments on.
type note struct {
	when  script.Expr
	fatal bool // the attempt has failed for good
}

// Attempt is how far a learner is in a challenge.
type Attempt struct {
	Solved, Failed bool
	Note           int // the one that applies, from 1; 0 if none does
}

// Judge returns the state of an attempt after one more move.
func (c *Challenge) Judge(before Attempt, r executor.Run) (a Attempt) {
	if before.Failed {
		return before
	}
	for i, n := range slices.Backward(c.notes) {
		if n.when.Holds(r.Fact) && !a.Failed {
			a = Attempt{Failed: n.fatal, Note: i + 1}
		}
	}
	if !a.Failed && c.goal.Holds(r.Fact) {
		return Attempt{Solved: true}
	}
	return a
}

// Position returns where a move puts the slider, or -1 if it is not one of its values.
func (c *Challenge) Position(move string) int {
	if c.Slider == nil {
		return -1
	}
	return slices.Index(c.Slider.Values, move)
}

// answerMost is longer than the timeouts of etcdctl and kubectl.
const answerMost = 70 * sim.Second

// Move returns the step for console input, or for a value of the slider. It lasts until each command has had its
// effect.
func (c *Challenge) Move(input string) (*Scene, error) {
	position := c.Position(input)
	if position >= 0 {
		slider := controls.Set{*c.Slider}
		slider.Choose(c.Slider.Name, position)
		input = slider.Expand(c.trial)
	}
	p := parser{}
	step := p.scene(part{line: 1, text: input})
	if p.errs != nil {
		return nil, msg.Errorf("%v", p.errs[0].Problem())
	} else if position >= 0 {
		return &step, nil
	}
	var paced []script.Statement
	for _, s := range step.Script {
		paced = append(paced, s)
		switch s := s.(type) {
		case script.Run, script.RunUntil:
		case script.Do:
			switch s.Command.(type) {
			case script.Call, script.Health, script.Kubectl:
				paced = append(paced, script.RunUntil{Goal: script.UntilDone, Within: answerMost})
			}
			paced = append(paced, script.Run{For: c.settle})
		default:
			return nil, msg.Errorf("A challenge takes only commands, and run to let time pass.")
		}
	}
	step.Script = paced
	return &step, nil
}

// Play begins the setup or a move of a challenge.
func (t *Taking) Play(r executor.Run, s *Scene) *Performance { return t.perform(r, s) }

func (p *parser) challenge(s part) {
	c, lines := &Challenge{settle: 3 * sim.Second}, strings.Split(s.text, "\n")
	for i, line := range lines {
		word, rest, _ := strings.Cut(strings.TrimSpace(strings.ReplaceAll(line, "\t", " ")), " ")
		value := part{line: s.line + i, text: rest}
		lines[i] = ""
		switch word {
		case "goal", "note", "fail":
			for _, claim := range p.claims(value, 0) {
				if claim.For > 0 {
					p.fail(value.line, "A challenge is judged after each move, so its expressions can't have a duration.")
				} else if word == "goal" {
					c.goal = claim.Expr
				} else {
					c.notes = append(c.notes, note{claim.Expr, word == "fail"})
				}
			}
		case "settle":
			for _, statement := range p.script(value, "run ", 0) {
				wait, is := statement.(script.Run)
				c.settle = wait.For
				if !is {
					p.fail(value.line, "Expected a line such as: %s", "settle 3s")
				}
			}
		case "offer":
			shape, command, found := strings.Cut(rest, ": ")
			c.Offers = append(c.Offers, Offer{strings.TrimSpace(shape), strings.TrimSpace(command)})
			if !found {
				p.fail(value.line, "Expected a line such as: %s", "offer n1: crash n1")
			}
		case "slider":
			slider, valid := controls.Parse(line)
			c.Slider = &slider
			if !valid {
				p.fail(value.line, "Expected a line such as: %s", "slider $factor Slowdown: [1] 2 5")
			}
		default:
			lines[i] = line
		}
	}
	s.text = strings.Join(lines, "\n")
	c.Setup, p.file.Challenge = p.scene(s), c
}

func (p *parser) challengePart(s part) {
	var moves []string
	for line := range strings.Lines(s.text) {
		if !isBlank(line) {
			moves = append(moves, strings.TrimSpace(line))
		}
	}
	switch c := p.file.Challenge; {
	case c == nil:
		p.fail(s.line-1, "This section must come after the challenge.")
	case s.name == "challenge trial":
		c.trial = s.text
	case s.name == "challenge solution":
		c.Solution = moves
	default:
		c.Mistakes = append(c.Mistakes, moves)
	}
}

func (c *Challenge) complete() bool {
	return c.goal != nil && c.Solution != nil && c.Mistakes != nil && (c.Slider == nil) == (c.trial == "")
}
