package script

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Statement is a line of a script. String is its canonical text, Where the place it was read from.
type Statement interface {
	String() string
	Where() Pos
	statement()
}

// Pos is a place in a script. Both count from 1; Col counts characters.
type Pos struct{ Line, Col int }

// Where returns the place itself: statements embed a Pos.
func (p Pos) Where() Pos { return p }

// Config says what the run is made of. Keys and values are not judged here: the world knows what it can be made of.
type Config struct {
	Pos
	Pairs []Pair // Invariant: no key twice
}

// Pair is one KEY=VALUE of a config line.
type Pair struct {
	Key, Value string
	Pos        Pos // of the key
}

// Run lets time pass.
type Run struct {
	Pos
	For sim.Time
}

// Goal is what RunUntil waits for.
type Goal uint8

// The goals.
const (
	UntilExpr   Goal = iota // RunUntil.Expr holds
	UntilLeader             // some member leads
	UntilQuiet              // no request waits and no command is left to carry out
	UntilDone               // the command that a client was given last has ended
	UntilMark               // the timeline has one more mark of the class RunUntil.Mark
)

// MarkClasses are the words for the classes of core/mark, in their order.
var MarkClasses = [...]string{"any", "election", "violation", "command", "fault"}

// RunUntil lets time pass until the goal is reached, and fails if it is not within the span.
type RunUntil struct {
	Pos
	Goal   Goal
	Expr   Expr     // Invariant: empty unless Goal is UntilExpr
	For    sim.Time // how long Expr must have held without a break
	Mark   string   // one of MarkClasses
	Within sim.Time // 0: the line does not say, and For plus WithinDefault holds
}

// Expect fails the script unless the expression holds now, and while a span passes.
type Expect struct {
	Pos
	Expr Expr
	For  sim.Time
}

// ExpectError gives a command, and fails the script unless that is refused with a text in the reason.
type ExpectError struct {
	Pos
	Text    string
	Command Command
}

// At carries out a command at an instant of the run.
type At struct {
	Pos
	At      sim.Time
	Command Command
}

// Do carries out a command now.
type Do struct {
	Pos
	Command Command
}

func (Config) statement()      {}
func (Run) statement()         {}
func (RunUntil) statement()    {}
func (Expect) statement()      {}
func (ExpectError) statement() {}
func (At) statement()          {}
func (Do) statement()          {}

func (s Config) String() string {
	text := "config"
	for _, p := range s.Pairs {
		text += " " + p.String()
	}
	return text
}

// String returns the pair as a config line has it.
func (p Pair) String() string { return p.Key + "=" + quote(p.Value) }

func (s Run) String() string { return "run " + s.For.String() }

func (s RunUntil) String() string {
	text := "run until "
	switch s.Goal {
	case UntilLeader:
		text += "leader"
	case UntilQuiet:
		text += "quiet"
	case UntilDone:
		text += "done"
	case UntilMark:
		text += "mark " + s.Mark
	default:
		text += s.Expr.String() + lasting(s.For)
	}
	if s.Within != 0 {
		text += " within " + s.Within.String()
	}
	return text
}

func lasting(span sim.Time) string {
	if span == 0 {
		return ""
	}
	return " for " + span.String()
}

func (s ExpectError) String() string {
	return "expect error " + quote(s.Text) + " from " + s.Command.String()
}

func (s Expect) String() string { return "expect " + s.Expr.String() + lasting(s.For) }
func (s At) String() string     { return "at " + s.At.String() + " " + s.Command.String() }
func (s Do) String() string     { return s.Command.String() }

// ParseScript reads a script: a statement a line, blank lines and comments between them. It reads on after a mistake,
// so that its error, of type Errors, holds all of them; the statements it returns are then those that it understood.
func ParseScript(text string) ([]Statement, error) {
	if len(text) > ScriptBytesMax {
		return nil,
			Errors{NewError(1, 1, msg.New("The script is %d bytes long. The limit is %d.", len(text), ScriptBytesMax))}
	}
	text, err := Decode(text)
	if err != nil {
		return nil, err
	}
	var list []Statement
	var errs Errors
	number := 0
	for line := range strings.Lines(text) {
		number++
		if number > LinesMax {
			errs = append(errs, NewError(number, 1, msg.New("The script has too many lines. The limit is %d.", LinesMax)))
			break
		}
		line = strings.TrimSuffix(line, "\n")
		s, err := parseLine(number, line, len(list) == 0 && len(errs) == 0)
		if err != nil {
			errs = append(errs, blameInvisible(line, err))
		} else if s != nil {
			list = append(list, s)
		}
		if len(errs) >= ErrorsMax {
			break
		}
	}
	if errs != nil {
		return list, errs
	}
	return list, nil
}

// parseLine reads one line; a line without words is no statement.
func parseLine(number int, line string, first bool) (Statement, *Error) {
	list, end, err := words(number, line)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	r := &reader{line: number, words: list, end: end}
	s := r.statement(first)
	r.done()
	if r.err == nil && len(s.String()) > lineMost(s.String()) {
		r.fail(1, "The line is %d bytes long with its escapes written out. The limit is %d.", len(s.String()), LineBytesMax)
	}
	return s, r.err
}

func (r *reader) statement(first bool) Statement {
	p := Pos{r.line, r.words[0].col}
	switch {
	case r.take("config"):
		if !first {
			r.fail(p.Col, "config comes after another line. Make it the first line of the script.")
		}
		return Config{p, r.pairs()}
	case r.take("run"):
		if r.take("until") {
			return r.until(p)
		}
		return Run{p, r.time()}
	case r.take("expect"):
		if r.take("error") {
			text := r.text(msg.Mark("part of the expected error"))
			r.mark("from", msg.Mark("from, followed by a command"))
			return ExpectError{p, text, r.refusable()}
		}
		return Expect{p, r.expr(), r.lasting()}
	case r.take("at"):
		return At{p, r.time(), r.command()}
	default:
		return Do{p, r.command()}
	}
}

// take takes the next word if it is the given one, bare.
func (r *reader) take(text string) bool {
	if !r.peek(text) {
		return false
	}
	r.words = r.words[1:]
	return true
}

// until reads what stands behind "run until".
func (r *reader) until(p Pos) Statement {
	s := RunUntil{Pos: p}
	switch {
	case r.goal("leader"):
		s.Goal = UntilLeader
	case r.goal("quiet"):
		s.Goal = UntilQuiet
	case r.goal("done"):
		s.Goal = UntilDone
	case r.take("mark"):
		s.Goal, s.Mark = UntilMark, r.oneOf(msg.Mark("event kind"), MarkClasses[:])
	default:
		s.Expr, s.For = r.expr(), r.lasting()
	}
	if r.err == nil && len(r.words) == 0 {
		return s
	}
	if s.Goal != UntilExpr && r.peek("for") {
		r.fail(r.column(), "Only an expression can be followed by for, as in: run until leader != none for 5s")
	}
	r.mark("within", msg.Mark("within, followed by a duration"))
	col := r.column()
	s.Within = r.time()
	if s.Within == 0 {
		r.fail(col, "The duration is zero. Use a longer one.")
	}
	return s
}

// lasting reads "for" and a time, if that follows.
func (r *reader) lasting() sim.Time {
	if !r.take("for") {
		return 0
	}
	return r.time()
}

// goal takes the word if it stands alone: "leader" may also begin an expression, "leader == n2".
func (r *reader) goal(text string) bool {
	if r.err != nil || (len(r.words) > 1 && r.words[1].text != "within" && r.words[1].text != "for") {
		return false
	}
	return r.take(text)
}

// pairs reads KEY=VALUE … to the end of the line.
func (r *reader) pairs() []Pair {
	var list []Pair
	for {
		want := msg.Mark("KEY=VALUE, such as members=3")
		w, ok := r.next(want)
		if !ok {
			return list
		}
		key, value, is := strings.Cut(w.text, "=")
		if w.quoted || !is || !isKey(key) {
			r.fail(w.col, "Unexpected %q. Expected %v.", w.text, msg.Marked(want))
		}
		for _, p := range list {
			if p.Key == key {
				r.fail(w.col, "The setting %s appears twice. Remove one of them.", key)
			}
		}
		list = append(list, Pair{key, value, Pos{r.line, w.col}})
		if len(r.words) == 0 {
			return list
		}
	}
}

// isKey reports whether a key is made of small letters and dashes, after an optional member such as "n2.".
func isKey(key string) bool {
	if SettingOf(key) != nil {
		return true
	}
	_, key = SplitKey(key)
	for _, c := range []byte(key) {
		if (c < 'a' || c > 'z') && c != '-' {
			return false
		}
	}
	return key != "" && key[0] != '-'
}

// refusable reads the command of expect error. It may also be a program that only the shell knows, and refuses.
func (r *reader) refusable() Command {
	if len(r.words) == 0 {
		return r.command()
	}
	first := r.words[0].text
	if IsCommand(first) || findVerb(first) != nil || toolOf(r.words) != "" || strings.HasPrefix(first, envPrefix) ||
		Near(first, Commands()) != "" {
		return r.command()
	}
	var words []string
	for _, w := range r.words {
		words = append(words, Word(w.text))
	}
	r.words = nil
	return Shell{Text: strings.Join(words, " ")}
}
