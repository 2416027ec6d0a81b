package beats

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Title says what the user did to start the beat's chapter.
func (b *Beat) Title() string {
	if n := b.last().known.commands; n > 1 {
		return tr.T("You made %d changes at once", n)
	}

	c := b.chapter
	if c.request != nil {
		return requestTitle(c.request)
	}
	switch x := c.Command.(type) {
	case nil:
		return tr.T("The cluster starts")
	case script.Crash:
		switch {
		case x.Clean:
			return tr.T("You stopped %s", x.Member)
		case c.onLeader:
			return tr.T("You crashed the leader")
		}
		return tr.T("You crashed %s", x.Member)
	case script.Restart:
		return tr.T("You restarted %s", x.Member)
	case script.Campaign:
		return tr.T("You let %s time out", x.Member)
	case script.Split:
		return tr.T("You partitioned the network")
	case script.Heal:
		return tr.T("You healed the network")
	case script.Cut:
		return tr.T("You blocked a link")
	case script.Mend:
		return tr.T("You restored a link")
	case script.Pause:
		return tr.T("You paused %s", x.Member)
	case script.Resume:
		return tr.T("You resumed %s", x.Member)
	case script.Disk:
		return tr.T("You changed a disk")
	case script.ExpireCert:
		return tr.T("You let a certificate expire on %s", x.Member)
	case script.Password:
		return tr.T("You typed a password")
	case script.Timers:
		return tr.T("You changed the election timers")
	case script.Load:
		return tr.T("You changed the load")
	case script.SwitchRule:
		return tr.T("You changed a rule")
	case script.Hold:
		return tr.T("You held a message")
	case script.Deliver:
		return tr.T("You delivered a message")
	case script.Drop:
		return tr.T("You dropped a message")
	}
	if file := cmdtext.SavedFile(c.Command); file != "" {
		return tr.T("You saved %s", file)
	}
	return tr.T("You ran: %s", tr.Clip(cmdtext.OneLine(c.Command), 48))
}

func commandWords(r *journal.Record, k *knowledge) Words {
	typed := tr.Clip(cmdtext.OneLine(r.Command), 80)
	if r.Kind == journal.Ineffective {
		return say("%s has no effect", typed).because(tr.Of(r.Reason())).bad()
	}

	if text := cmdtext.ByProgram(r.Command); text != "" {
		return Words{Text: text}
	}
	if stopsLoad(r.Command) {
		return say("The background load stops")
	}

	w := Words{Text: typed, Detail: cmdtext.Consequence(r.Command)}
	switch x := r.Command.(type) {
	case script.Split:
		w = say("The network splits")
		if k.splits > 1 {
			w = say("The partition changes")
		}
		return w.because(strings.TrimPrefix(typed, "split ")).bad()
	case script.Heal:
		w.Text = tr.T("The network heals")
	case script.Restart:
		return say("%s is about to start", x.Member)
	case script.ControllerAdd:
		return say("Kubernetes controllers start")
	case script.Watch:
		return say("A watch starts").because(typed)
	case script.Kubectl:
		return say("kubectl starts").because(strings.TrimPrefix(typed, "kubectl "))
	case script.Deliver:
		w.Text = tr.T("The message is delivered")
	default:
		if described := cmdtext.Describe(typed); described.Event {
			w.Text = described.Shown
		}
	}
	return w
}
