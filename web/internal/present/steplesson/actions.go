package steplesson

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Act carries out an action, and reports whether it has dealt with it. It leaves the rest to the page.
func (l *Lesson) Act(a wire.Action) (done bool) {
	l.Sync()
	t := l.course.Taken
	computing := l.player.Doing() == player.Performing
	goesBack := a.Verb == wire.LessonBack || a.Kind == wire.Back
	onward := a.Verb == wire.LessonNext || a.Kind == wire.Play

	switch {
	case asksForHelp(a):
		return false
	case t.Challenged() && l.inChallenge(a):
	case a.Verb == wire.LessonLeave, a.Verb == wire.LessonRestart, a.Verb == wire.LessonAnswer && t.Page == 0:
		return false
	case a.Kind == wire.Choose:
		return t.Page == 0 // The question is about the initial values.
	case a.Kind == wire.Do, a.Kind == wire.Paste, a.Kind == wire.Undo:
		return l.typed(a)
	case a.Kind == wire.Play && t.Waits():
		l.print(wire.LineNote, tr.T("Choose an answer in the lesson first."))
	case onward && t.Waits(), a.Verb == wire.LessonReplay && t.Playing:
	case a.Kind == wire.Play && t.Page >= t.LastPage() && !t.Playing: // Only its button begins the challenge.
	case a.Kind == wire.Seek, a.Kind == wire.Step, a.Kind == wire.Jump, a.Kind == wire.Live, a.Kind == wire.Scrub:
		if !computing {
			l.move(a)
		}
	case computing && !goesBack: // A double click must not skip a step before it has begun to play.
		return a.Kind == wire.InLesson || a.Kind == wire.Play || a.Kind == wire.Pause || a.Kind == wire.Goto
	case a.Kind == wire.Press: // A lesson has no buttons.
	default:
		a.Still = false // What happens during a step is the lesson, so it is shown even with reduced motion.
		return l.Stepper.Act(a)
	}
	return true
}

// Click does what a clicker does, and reports false beyond either end of the lesson. Unlike a learner, a lecturer may
// pass the question without an answer.
func (l *Lesson) Click(forward, skipsChallenge bool) bool {
	t := l.course.Taken
	if forward && skipsChallenge && t.Page == t.LastPage() {
		return false
	}
	if forward {
		t.Unanswered = t.Chosen() < 0
	}
	return l.Stepper.Click(forward, true)
}

func asksForHelp(a wire.Action) bool {
	isTyped := a.Kind == wire.Do && a.Then != wire.UntilSettled
	return isTyped && strings.HasPrefix(a.Text+" ", "help ") && !strings.ContainsAny(a.Text, "\r\n")
}

// typed takes the next step if the learner has typed its command, and refuses any other change to the run.
func (l *Lesson) typed(a wire.Action) (done bool) {
	next := l.course.Taken.Next()
	isCommand := a.Kind == wire.Do
	switch {
	case isCommand && next != nil && !l.player.Opening() && begins(next, a.Text):
		l.print(wire.LineTyped, strings.TrimSpace(a.Text))
		l.Stepper.Advance(l.player.Replay)
	case isCommand && a.Then == wire.UntilSettled: // The embedding page takes over.
		return false
	case isCommand && l.hasJustRun(a.Text): // One of a step's commands is enough to play all of them.
		l.print(wire.LineNote, tr.T("The lesson has run that for you, with the rest of the step."))
	case isCommand && next != nil && len(next.Commands) > 0:
		l.print(wire.LineErr, tr.T("This step's command is: %s", cmdtext.Typeable(cmdtext.Describe(next.Commands[0]))))
	default:
		l.print(wire.LineErr, tr.T("The lesson controls this cluster. To try commands of your own, choose Explore."))
	}
	return true
}

// hasJustRun reports whether console input is a command of the step whose result the page shows.
func (l *Lesson) hasJustRun(input string) bool {
	t := l.course.Taken
	showsResult := t.Page > 0 && t.Page < t.LastPage() && t.Next() == nil
	return showsResult && begins(&t.File().Steps[t.Page/2-1], input)
}

// begins reports whether console input is one of a step's commands.
func begins(step *lesson.Scene, input string) bool {
	return step.StartsWith(input) ||
		slices.ContainsFunc(step.Commands, func(c string) bool { return cmdtext.Same(c, input) })
}

// move moves through time, but not beyond the steps so far.
func (l *Lesson) move(a wire.Action) {
	p := l.player
	p.Skip()
	seeksPastEnd := a.Kind == wire.Seek && sim.Time(a.N) >= p.Run.Head().Now()
	stepsPastEnd := a.Kind == wire.Step && (a.N > 1 || a.N > 0 && p.Run.Live())
	if seeksPastEnd || stepsPastEnd || a.Kind == wire.Jump && a.N > 0 {
		a = wire.Action{Kind: wire.Live}
	}
	_ = p.Act(a) // Only Choose can fail.
}
