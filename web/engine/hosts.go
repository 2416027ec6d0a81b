package engine

import (
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/player"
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
		e.say(wire.LineNote, "Any output above this line is from the previous run.")
	}
}

// suggestCommands says where the user is. Unless the run is untouched, it may have started etcd already.
func (e *Engine) suggestCommands(untouched bool) {
	switch e.run.Config().Hosts {
	case config.HostsEmpty:
		first := "ps aux"
		if untouched {
			first = "etcd &"
		}
		e.say(wire.LineNote, "etcd, etcdctl and etcdutl are installed. Paste a tutorial's commands, or try:")
		e.printf(wire.LineNote, "  %s\n  etcdctl put greeting hello\n  etcdctl member list -w table", first)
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
		e.say(wire.LineNote, "An earlier command is still running. This one starts now, as if in a second terminal.")
	}
}
