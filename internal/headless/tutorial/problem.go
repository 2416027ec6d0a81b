package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Errors that a command's exit code hides, as that of a pipeline or a loop does.

var (
	// The ways in which etcd's tools, curl and the usual programs report an error.
	errorLine = lazy.Regexp(`^(?:Error\b|error: |curl: \(\d+\))|: No such file or directory$`)
	// curl exits with 0 after these.
	errorAnswer = lazy.Regexp(`^(?:\{"(?:error|code)":|404 page not found|Not Found$|Method Not Allowed|` +
		`Client sent an HTTP request to an HTTPS server)`)
)

// problem returns such an error. It is empty if there is none, or if the command is prepared for errors.
func (r *Result) problem() msg.Text {
	calls := r.Step.Calls
	switch {
	case r.IsServer():
		return msg.Text{}
	case slices.ContainsFunc(r.failures, lacksSubcommand): // It exits with 0, so nothing can have handled that.
		return msg.New("etcdctl printed its help, because it has no such subcommand")
	case slices.ContainsFunc(calls, func(c codeblock.Call) bool { return c.Tested }):
		return msg.Text{}
	}

	errors := r.linesOf(true)
	if at := slices.IndexFunc(errors, errorLine().MatchString); at >= 0 {
		return msg.Raw(errors[at])
	}
	if at := slices.IndexFunc(r.failures, hasFailedByItself); at >= 0 {
		return reasonOf(r.failures[at])
	}
	if slices.ContainsFunc(calls, func(c codeblock.Call) bool { return c.Is("curl") }) {
		answers := r.linesOf(false)
		if at := slices.IndexFunc(answers, errorAnswer().MatchString); at >= 0 {
			return msg.Raw(answers[at])
		}
	}
	return msg.Text{}
}

// lacksSubcommand reports whether a tool has printed its help, although it was asked for more than that.
func lacksSubcommand(f shell.Failure) bool {
	if f.Exit != 0 {
		return false
	}
	var quoted []string
	for _, argument := range f.Argv {
		quoted = append(quoted, plan.Quote(argument))
	}
	call := codeblock.Parse(strings.Join(quoted, " ")).First()
	return len(call.Operands()) > 1 && !call.Has("help", "-h", "--help")
}

// hasFailedByItself leaves out a call that was ended by timeout or a signal, whose exit codes are the highest.
func hasFailedByItself(f shell.Failure) bool { return f.Exit != 0 && f.Exit < shell.ExitLate }

func reasonOf(f shell.Failure) msg.Text {
	lines := strings.Split(strings.TrimSpace(f.Err), "\n")
	at := slices.IndexFunc(lines, errorLine().MatchString)
	if at < 0 {
		at = len(lines) - 1
	}
	if lines[at] == "" {
		return msg.New("exit code %d", f.Exit)
	}
	return msg.Raw(lines[at])
}

// doubtsAboutFailures is for a command that counts as a success, although a call in it has failed.
func (r *Result) doubtsAboutFailures() []plan.Remark {
	guess := func(text msg.Text) []plan.Remark {
		return []plan.Remark{{Kind: plan.Guess, Rule: "failure", Text: text}}
	}
	misused := slices.IndexFunc(r.failures, func(f shell.Failure) bool { return misuse().MatchString(f.Err) })
	problem := r.problem()
	switch {
	case problem.IsZero() && misused >= 0: // That may be a typo, or a test for another version's flag.
		return guess(msg.New("The page handles this error, but the command would never succeed: %v",
			reasonOf(r.failures[misused])))
	case !problem.IsZero() && r.failures != nil && r.Step.Shown != nil && !plan.ShowsError(r.Step.Shown):
		return guess(msg.New("The output is as the page shows it, but it hides an error: %v", problem))
	}
	return nil
}
