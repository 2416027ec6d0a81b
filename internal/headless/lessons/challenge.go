package lessons

import (
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
)

// checkChallenge tries the challenge on copies of the world in which the steps have ended.
func (l *Lesson) checkChallenge(end *world.World) {
	c := l.Challenge
	if c == nil {
		return
	}
	at, start := script.Pos{Line: c.Setup.Line, Col: 1}, l.playOn(end.Clone(), map[rule.ID]bool{})
	start.perform(lesson.Take(l.File).Play(start.run, &c.Setup))
	start.quote(func(text *lesson.Prose) string { return text.Challenge })
	if c.Judge(lesson.Attempt{}, start.run).Solved || start.attempt("run 2m").Solved {
		l.fault(l.Path, at, "the challenge is solved without doing anything")
	}
	if a := start.attempt(c.Solution...); !a.Solved {
		l.fault(l.Path, at, "the challenge's solution does not reach its goal")
	}
	for _, moves := range c.Mistakes {
		if a := start.attempt(moves...); a.Solved {
			l.fault(l.Path, at, "the mistake %q solves the challenge", moves)
		} else if a.Note == 0 {
			l.fault(l.Path, at, "no note or fail line explains the mistake %q", moves)
		}
	}
	for _, offer := range c.Offers {
		start.attempt(offer.Command)
	}
	for i := 0; c.Slider != nil && i < len(c.Slider.Values); i++ {
		if value := c.Slider.Values[i]; value != c.Solution[0] && start.attempt(value).Note == 0 {
			l.fault(l.Path, at, "the slider's value %s is not the solution, so a note must explain it", value)
		}
	}
}

// attempt makes moves on a copy of the run, until they solve the challenge.
func (p *player) attempt(moves ...string) (a lesson.Attempt) {
	l := p.lesson
	p = l.playOn(p.run.World().Clone(), p.atWork)
	for _, move := range moves {
		move, _ = fact.FillIn(move, p.run.Fact) // Other braces belong to the command.
		step, err := l.Challenge.Move(move)
		if err != nil {
			l.fault(l.Path, script.Pos{Line: l.Challenge.Setup.Line, Col: 1}, "%s: %v", move, err)
			break
		}
		for played := lesson.Take(l.File).Play(p.run, step); !played.Continue(portion); {
		}
		a = l.Challenge.Judge(a, p.run)
		if a.Solved {
			p.quote(func(text *lesson.Prose) string { return text.Solved })
			break
		} else if a.Note > 0 {
			p.quote(func(text *lesson.Prose) string { return text.Notes[a.Note-1] })
		}
	}
	return a
}
