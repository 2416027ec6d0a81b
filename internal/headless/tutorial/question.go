package tutorial

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// QuestionKind says what a command needs from the reader.
type QuestionKind int

// The kinds. All but Values have one Blank.
const (
	Values      QuestionKind = iota // for the placeholders in its text
	Password                        // the Blank's Written is the prompt
	Transaction                     // the input of etcdctl txn
	File                            // the Blank's Written is the path of a file that is open in an editor
)

// Question is what a command is waiting for.
type Question struct {
	Kind   QuestionKind
	Result *Result
	Block  int
	Blanks []Blank
}

// Answer fills in the question's blanks, in order, and lets its command continue.
func (s *Session) Answer(values []string) {
	if s.Question == nil || len(values) != len(s.Question.Blanks) {
		return
	}
	for i, value := range values {
		s.Question.Blanks[i].Value = value
	}
	s.Question = nil
	s.Changes++
}

// ask waits for the reader to confirm or change the blanks, and reports whether they have.
func (s *Session) ask(r *Result, kind QuestionKind, blanks []Blank) bool {
	if s.aborted {
		return false
	}
	s.Question = &Question{Kind: kind, Result: r, Block: r.block.Block, Blanks: blanks}
	s.Changes++
	return s.pause(struct{}{})
}

var promptedUser = lazy.Regexp(`(?:assword of |--user[= ]+["']?)([\w.-]+)`)

// typePassword answers etcdctl's prompt, and reports whether it could.
func (s *Session) typePassword(r *Result) bool {
	prompt, _ := s.world().Console().PasswordPrompt(reader())
	user := "root"
	if m := promptedUser().FindStringSubmatch(prompt + " " + r.Text); m != nil {
		user = m[1]
	}

	revealed := s.Plan.Passwords[user]
	blanks := []Blank{{Written: prompt, Value: cmp.Or(s.values.passwords[user], revealed, "tulip")}}
	suggested := blanks[0].Value
	switch {
	case strings.Contains(prompt, "again") && !r.typedPassword: // Whoever has typed one expects to type it twice.
	case revealed != "" && r.block.Block != Terminal || r.block.unattended:
		r.remark(plan.Note, msg.New("The password that was typed for %s is: %s", user, blanks[0].Value))
	case !s.ask(r, Password, blanks):
		return false
	}
	r.typedPassword = blanks[0].Value != suggested
	s.values.passwords[user] = blanks[0].Value
	return s.run.Do(script.Password{Text: blanks[0].Value}) == nil
}

// askForTransaction gets the input of a txn command that the page does not show.
func (s *Session) askForTransaction(r *Result) bool {
	if r.block.unattended {
		r.end(Skipped, msg.New("This waits for a transaction to be typed"))
		return false
	}
	blanks := []Blank{{Value: "value(\"greeting\") = \"hello\"\n\nput greeting goodbye\n\nget greeting"}}
	if !s.ask(r, Transaction, blanks) {
		return false
	}
	r.Text += " <<'END_OF_INPUT'\n" + blanks[0].Value + "\n\n\n\nEND_OF_INPUT"
	return true
}

// editFile stands in for vi or nano. A page usually shows a new file's text right after the command that opens it.
func (s *Session) editFile(r *Result) {
	file := s.try(s.world().Clone(), r.Text, sim.Minute).edit
	if file == nil { // The command is going to say why.
		s.runInShell(r, r.Text)
		return
	}
	blanks := []Blank{{Written: file.Path, Value: cmp.Or(file.Text, strings.Join(r.Step.Text, "\n"))}}
	if r.block.unattended && blanks[0].Value == file.Text {
		r.end(Skipped, msg.New("This file has to be edited by hand"))
		return
	}
	if !r.block.unattended && !s.ask(r, File, blanks) {
		return
	}

	save, err := file.Save(blanks[0].Value, s.world().Console().Vars(reader()))
	if err != nil {
		r.reject(err)
		return
	}
	s.runInShell(r, save.Text)
	switch {
	case r.Exit != 0:
	case r.block.unattended:
		r.guess(msg.New("Saved %s, with the text that the page shows next", file.Path))
	default:
		r.remark(plan.Note, msg.New("Saved %s", file.Path))
	}
}
