package engine

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// wantsPassword reports whether an etcdctl in the console is waiting at a password prompt.
func (e *Engine) wantsPassword() bool {
	_, waiting := e.run.World().Console().PasswordPrompt(sim.Client(1))
	return waiting
}

// typePassword answers the prompt without an echo. As in a terminal, further lines go to whatever reads next.
func (e *Engine) typePassword(text string) {
	password, rest, more := strings.Cut(text, "\n")
	if id := e.run.World().Console().PromptingCommand(sim.Client(1)); !slices.Contains(e.awaited, id) {
		// The prompt is from before a reload or a link.
		e.awaited = append(e.awaited, id)
		e.playout.expected = append(e.playout.expected, id)
	}
	e.do(e.passwordKey.For(e.run.World(), password))
	if more {
		e.input(rest, true)
	}
}

// revealPasswords lets a command spell out a password that was typed at a prompt earlier.
func (e *Engine) revealPasswords(c script.Command) {
	for _, revealed := range e.passwordKey.Revealed(e.run.World(), c) {
		_ = e.run.Do(revealed) // It fails only in a run that has ended, as the command then does.
	}
}

// notePassword is called after a command has been typed. The address bar has the run's link even if nobody shares it.
func (e *Engine) notePassword(c script.Command) {
	if cmdtext.HasPassword(c.String()) {
		e.printNote(wire.LineNote, msg.New("Passwords in commands are not secret: they become part of this run and of "+
			"its link. Use made-up ones"))
	}
}

// explainDenial follows a command's output. A lesson or a drill may hide the view.
func (e *Engine) explainDenial(stderr string) {
	switch {
	case e.learns.Taken != nil:
	case strings.Contains(stderr, api.ErrPermissionNotGranted):
		e.say(wire.LineNote, "To revoke a permission, give the same range as when it was granted, including --prefix.")
	case strings.Contains(stderr, api.ErrUserNotFound) && e.sentByUnknownUser():
		e.say(wire.LineNote, "etcd has no user with the common name of your certificate. Log in with --user.")
	case strings.Contains(stderr, "watch was canceled") && strings.Contains(stderr, api.ErrInvalidAuthToken):
		e.say(wire.LineNote, "A watch can reach a member that has not applied the login yet, as on a real cluster. "+
			"Run it again, or use a single endpoint.")
	case strings.Contains(stderr, api.ErrUserEmpty) && e.whyAnonymous() != "":
		e.printf(wire.LineNote, "%s", e.whyAnonymous())
	case readings.IsDenial(stderr) && e.shown() != "access":
		e.printNote(wire.LineNote, msg.New("The Access view, under More views, shows why"))
	}
}

// sentByUnknownUser reports whether etcd has checked the console's latest request by a certificate that names no user.
func (e *Engine) sentByUnknownUser() bool {
	member := readings.Authority(e.run.World())
	if !member.Up() || !member.Auth().Enabled() {
		return false
	}
	return !member.Auth().HasUser(member.UserOf(e.run.World().Clients()[0].LastAccess().Credentials))
}

// whyAnonymous is readings.WhyAnonymous for the console's latest request.
func (e *Engine) whyAnonymous() string {
	w := e.run.World()
	c := w.Clients()[0]
	return readings.WhyAnonymous(readings.HandshakeOf(w, c.Host, c.LastAccess()))
}
