package engine

import (
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A run with hosts= is used like a terminal: time is real, and it goes on passing after each command.

// kubeadmStartup is how long a kubeadm cluster takes until kubectl finds its nodes.
const kubeadmStartup = 10 * sim.Second

func (e *Engine) hasHosts() bool { return e.run != nil && e.run.Config().Hosts != "" }

// chooseSpeed is called before the engine leaves its run for the player's new one.
func (e *Engine) chooseSpeed() {
	switch {
	case e.play.Run.Config().Hosts != "":
		e.play.Speed = player.RealTime
	case e.hasHosts() && e.play.Speed == player.RealTime:
		e.play.Speed = wire.Adaptive
	}
}

// openTerminal gets a new run ready for the first command, and suggests some.
func (e *Engine) openTerminal() {
	e.play.Playing = true
	if e.run.Config().Hosts == config.HostsKubeadm {
		e.run.Advance(kubeadmStartup, 1<<20)
	}
	e.suggestCommands(true)
}

// closeTerminal marks where the output of a run ends, because the console keeps it when another run begins.
func (e *Engine) closeTerminal() {
	if e.hasHosts() && !e.follows.on {
		e.say(wire.LineNote, "You have switched runs.")
	}
}

// suggestCommands says where the user is. Unless the run is untouched, anything may be running or stopped.
func (e *Engine) suggestCommands(untouched bool) {
	if e.hasHosts() && !untouched {
		e.say(wire.LineNote, "This run continues from its earlier commands. To see what is running, type: ps aux")
		e.say(wire.LineNote, "Variables that they exported still apply. To list them, type: env")
		return
	}
	switch e.run.Config().Hosts {
	case config.HostsEmpty:
		e.say(wire.LineNote, "etcd, etcdctl and etcdutl are installed. Paste a tutorial's commands, or try:")
		e.printf(wire.LineNote, "  etcd &\n  etcdctl put greeting hello\n  etcdctl member list -w table")
		e.say(wire.LineNote, "If your tutorial has several machines, log in to each by its name, as in: ssh etcd1")
	case config.HostsKubeadm:
		e.say(wire.LineNote, "You are root on a control plane node. Paste a tutorial's commands, or try:")
		e.printf(wire.LineNote, "  kubectl get pods -n kube-system\n  cat /etc/kubernetes/manifests/etcd.yaml\n  crictl ps")
	}
}

// noteOverlap says that a typed command does not wait for an earlier one, as it would in one terminal.
func (e *Engine) noteOverlap(c script.Command) {
	if !e.hasHosts() || !e.playout.atOnce || !endsByItself(c) {
		return
	}
	e.printOutcomes()
	if e.commandRuns() {
		e.say(wire.LineNote, "An earlier command is still running. This one starts now, as if in a second terminal. "+
			"To stop them, press Ctrl-C or type: interrupt")
	}
}
