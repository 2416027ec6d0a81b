package console

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// prompt is an etcdctl that waits for a password. It is not a process yet: its line is read again after each answer,
// until it has all that it needs. A prompt is immutable.
type prompt struct {
	want *shell.Wanted
	text string
}

// PasswordPrompt returns the prompt at which a client's shell is waiting for a script.Password, if it is.
func (c *Console) PasswordPrompt(h sim.Host) (text string, waiting bool) {
	j, waiting := c.shells.prompting(h)
	if !waiting {
		return "", false
	}
	return j.prompt.text, true
}

// PromptingCommand returns the number of the command that is waiting at that prompt, or 0.
func (c *Console) PromptingCommand(h sim.Host) uint64 {
	j, _ := c.shells.prompting(h)
	return j.id
}

func (s *shells) prompting(h sim.Host) (job, bool) {
	for _, j := range s.jobs {
		if j.host == h && j.prompt != nil {
			return j, true
		}
	}
	return job{}, false
}

// printPrompts prints the prompts of a line that have not been answered yet, and makes the job wait at the last one if
// the line wants that.
func (t turn) printPrompts(j *job, want *shell.Wanted, r *script.Reading) {
	if text := strings.Join(r.Asked[len(want.Typed):], ""); text != "" {
		j.session.Answered(shell.Answer{Out: text})
	}
	if r.Wants != script.PasswordInput {
		return
	}
	j.prompt = &prompt{want: want, text: strings.TrimSpace(r.Asked[len(r.Asked)-1])}
	if want.Within > 0 && j.until == 0 {
		j.until = t.Now + want.Within
		t.wakeAt(j.until, j)
	}
}

func (t turn) typePassword(c script.Password) error {
	if t.shells.any(func(j *job) bool { return j.begins }) {
		return msg.Errorf("password cannot be part of a shell line. Put it on a line of its own")
	}
	j, waiting := t.shells.prompting(t.host())
	if !waiting {
		return msg.Errorf("%v is not waiting for a password", t.host())
	}

	want := *j.prompt.want
	want.Typed = append(slices.Clip(want.Typed), c.Text)
	j.prompt = nil
	j.cause = t.Cause
	t.shells.put(j)
	if !t.fulfil(j.number, &want, nil) {
		t.run(j.number)
	}
	return nil
}

// failedLogin is what etcdctl prints if it cannot create its client.
func failedLogin(call api.Call, err string) (stdout, stderr string, exit int) {
	stdout, stderr, _ = ctl.PrintFailure("", err)
	if _, saves := call.(api.Snapshot); saves {
		return stdout, stderr, ctl.ExitInterrupted
	}
	return stdout, stderr, ctl.ExitBadConnection
}
