package homework

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Screen is what the page shows, as its address spells it.
type Screen string

// The screens.
const (
	Questions Screen = ""
	Run       Screen = "run"
	Sheet     Screen = "sheet"
)

// Session is a set, and a student's place in it. Nothing is stored: the page's address holds all of it.
//
//	#v=1&set=4821&subjects=elections&count=6&at=2&answers=21.-.4&why=3&show=run
//
// Each answer has a bit for each option. Past the last question comes the summary.
type Session struct {
	Set    exercise.Set
	Screen Screen

	problems  []problem
	answers   []exercise.Choice // 0 until it has been checked
	at        int
	picked    exercise.Choice // for a question that has not been checked yet
	explained int             // the option, for one that has
	retrying  bool            // the questions that are already right are passed over
}

// Open returns the session in a fragment. Without a fragment, it starts the usual set with a seed.
func Open(fragment string, seed int) (*Session, error) {
	if strings.TrimPrefix(fragment, "#") == "" {
		return start(exercise.NewSet(seed))
	}
	fields, err := exercise.Fields(fragment)
	if err != nil {
		return nil, err
	}
	set, err := exercise.ParseSet(fields)
	if err != nil {
		return nil, err
	}
	s, err := start(set)
	if err == nil {
		s.resume(fields)
	}
	return s, err
}

func start(set exercise.Set) (*Session, error) {
	s := &Session{Set: set, answers: make([]exercise.Choice, set.Count)}
	for i, q := range set.Questions() {
		if err := exercise.Verify(q); err != nil {
			return nil, msg.Errorf("Question %d of set %d failed its check (%v). Please report this, and use another set.",
				i+1, set.Seed, err)
		}
		s.problems = append(s.problems, problemOf(q))
	}
	return s, nil
}

// resume goes to the place in an address. A damaged place is not worth an error, so it keeps what makes sense.
func (s *Session) resume(fields map[string]string) {
	for i, text := range strings.Split(fields["answers"], ".") {
		answer, _ := strconv.ParseUint(text, 10, 8)
		if i < len(s.problems) && isAnswer(s.problems[i], exercise.Choice(answer)) {
			s.answers[i] = exercise.Choice(answer)
		}
	}
	at, _ := strconv.Atoi(fields["at"])
	s.goTo(at - 1)
	if why, err := strconv.Atoi(fields["why"]); err == nil {
		s.explain(why - 1)
	}
	s.show(Screen(fields["show"]))
}

func isAnswer(p problem, answer exercise.Choice) bool {
	options := answer.List()
	return len(options) > 0 && options[len(options)-1] < p.Options() && (p.Several() || len(options) == 1)
}

// Fragment returns the address of the student's place.
func (s *Session) Fragment() string {
	fragment := s.Set.Fragment()
	if s.at > 0 {
		fragment += "&at=" + strconv.Itoa(s.at+1)
	}

	var answers []string
	for _, answer := range s.answers {
		answers = append(answers, when(answer != 0, strconv.Itoa(int(answer)))+when(answer == 0, "-"))
	}
	if list := strings.TrimRight(strings.Join(answers, "."), ".-"); list != "" {
		fragment += "&answers=" + list
	}
	if s.isChecked() {
		fragment += "&why=" + strconv.Itoa(s.explained+1)
	}
	return fragment + when(s.Screen != Questions, "&show="+string(s.Screen))
}

func (s *Session) isOver() bool { return s.at == len(s.problems) }

func (s *Session) isChecked() bool { return !s.isOver() && s.answers[s.at] != 0 }

// Do carries out the command of a button. It ignores one that no longer applies, as after a double click.
func (s *Session) Do(verb, argument string) {
	number, _ := strconv.Atoi(argument)
	switch verb {
	case "pick":
		s.pick(number)
	case "check":
		s.check()
	case "explain":
		s.explain(number)
	case "go":
		s.goTo(number)
	case "show":
		s.show(Screen(argument))
	case "retry":
		s.retry()
	}
}

// retry forgets the wrong answers, and goes to the first question that is left.
func (s *Session) retry() {
	if !s.isOver() {
		return
	}
	for i := range s.answers {
		if !s.isRight(i) {
			s.answers[i] = 0
		}
	}
	s.retrying = true
	s.goTo(s.after(-1))
}

// after returns the question that follows one, or the summary's place.
func (s *Session) after(question int) int {
	next := question + 1
	for s.retrying && next < len(s.problems) && s.isRight(next) {
		next++
	}
	return next
}

func (s *Session) goTo(question int) {
	s.at, s.picked = min(max(question, 0), len(s.problems)), 0
	if s.isChecked() {
		s.explained = firstMistake(s.problems[s.at], s.answers[s.at])
	}
}

func (s *Session) hasOption(option int) bool {
	return !s.isOver() && option >= 0 && option < s.problems[s.at].Options()
}

func (s *Session) pick(option int) {
	switch {
	case !s.hasOption(option) || s.isChecked():
	case s.problems[s.at].Several():
		s.picked ^= exercise.Choose(option)
	default:
		s.picked = exercise.Choose(option)
	}
}

func (s *Session) check() {
	if s.picked != 0 {
		s.answers[s.at] = s.picked
		s.goTo(s.at)
	}
}

func (s *Session) explain(option int) {
	if s.isChecked() && s.hasOption(option) {
		s.explained = option
	}
}

func (s *Session) show(screen Screen) {
	if screen == Questions || screen == Sheet || screen == Run && s.isChecked() {
		s.Screen = screen
	}
}

// Script returns the walkthrough that the Run screen plays, or "" on another screen.
func (s *Session) Script() string {
	if s.Screen != Run {
		return ""
	}
	return runScript(s.problems[s.at], s.explained)
}

// Polls returns a walkthrough for each question, for a teacher to present to a class.
func (s *Session) Polls() (scripts []string) {
	for i, p := range s.problems {
		title := tr.T("Exercise %d: %s", i+1, subjectName(s.Set.SubjectOf(i)))
		scripts = append(scripts, pollScript(p, title, tr.T("Set %d, question %d:", s.Set.Seed, i+1)))
	}
	return scripts
}

// Title names the set.
func (s *Session) Title() string { return tr.T("Raft exercises, set %d", s.Set.Seed) }

// Subject describes a subject for the form that chooses a set.
type Subject struct{ ID, Name, Asks string }

// Subjects returns all subjects.
func Subjects() (list []Subject) {
	for _, id := range exercise.Subjects {
		list = append(list, Subject{string(id), subjectName(id), tr.Lookup(subjects[id].asks)})
	}
	return list
}
