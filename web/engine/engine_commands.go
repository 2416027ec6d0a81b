package engine

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// metaWords begin the lines that are about the console and the run, and are no commands of the run. The page clears the
// console by itself.
var metaWords = [...]string{"help", "undo", "branch", "clear", "version", "measure", "metrics"}

// shellWords are the shell's commands that help lists, and shellExamples are what it shows for any of them.
var (
	shellWords = [...]string{"ssh", "exit", "systemctl", "journalctl", "etcd", "curl", "ls", "du", "mv", "cp", "rm",
		"issue-cert", "openssl", "kubeadm",
		"grep", "jq"}
	shellExamples = [...]string{"ssh n2", "journalctl -u etcd | grep elected", "curl http://127.0.0.1:2379/health",
		"systemctl stop etcd", "ls /var/lib/etcd/member", "exit"}
)

// meta answers such a line.
func (e *Engine) meta(word, rest string) {
	switch word {
	case "help":
		e.help(rest)
	case "undo":
		e.undo()
	case "branch":
		e.branch(rest)
	case "version":
		e.printf(wire.LineOut, "etcdscope %s, %s", version.Current,
			tr.T("simulating etcd %s", e.run.Config().Version.Traits().Release))
	case "measure":
		e.measure(rest)
	case "metrics":
		e.metrics(rest)
	}
}

// help lists all commands by what they are for, or prints everything about one.
func (e *Engine) help(verb string) {
	if verb == "" {
		var names []string
		var of script.Category
		list := func() {
			if len(names) > 0 {
				e.printf(wire.LinePage, "%s: %s", tr.Of(of), strings.Join(names, " · "))
			}
		}
		for _, v := range script.Verbs() {
			if v.Category != of {
				list()
				of, names = v.Category, nil
			}
			names = append(names, v.Name)
		}
		list()
		e.printf(wire.LinePage, "kubectl: %s", strings.Join(script.AllKubectlCommands(), " · "))
		e.printf(wire.LinePage, "shell: %s", strings.Join(shellWords[:], " · "))
		e.say(wire.LinePage, "console: %s", strings.Join(metaWords[:], " · "))
		e.listScriptWords()
		e.say(wire.LineNote, "For details, type help and a command, as in: help put. Tab completes, ↑ recalls earlier "+
			"commands, Ctrl+R searches them, and Esc leaves the console.")
		return
	}
	if verb == "kubectl" {
		e.printf(wire.LinePage, "kubectl %s …", strings.Join(script.AllKubectlCommands(), "|"))
		e.say(wire.LinePage, "Sends requests to a simulated Kubernetes API server. To start one, run: controlplane start")
		e.printf(wire.LinePage, "  kubectl create configmap app --from-literal=image=v2")
		e.printf(wire.LinePage, "  kubectl get pods -w")
		return
	}
	if slices.Contains(shellWords[:], verb) {
		e.say(wire.LinePage, "The console is also a shell, with pipes, variables and loops. It starts on the machine of "+
			"the first member. To work on another one, log in with ssh, and leave with exit.")
		for _, example := range shellExamples {
			e.printf(wire.LinePage, "  %s", example)
		}
		return
	}
	if verb == "facts" {
		for _, f := range script.FactsIn(tr.Current().Template) {
			e.printf(wire.LinePage, "  %s", f[0])
			e.printf(wire.LinePage, "%s", f[1])
		}
		return
	}
	found := false
	for _, v := range script.Verbs() {
		if v.Name != verb && !strings.HasPrefix(v.Name, verb+" ") {
			continue
		}
		found = true
		e.printf(wire.LinePage, "%s", v.Usage)
		e.printf(wire.LinePage, "%s", tr.Lookup(v.Help))
		for _, x := range v.Examples {
			e.printf(wire.LinePage, "  %s", x)
		}
	}
	if !found && !e.explainScriptWord(verb, wire.LinePage) {
		e.say(wire.LineErr, "Unknown command %q. Type help to list the commands.", verb)
	}
}

// branch lists the branches, or goes to one.
func (e *Engine) branch(number string) {
	forks, current := e.run.Forks()
	if number != "" {
		n, err := strconv.Atoi(number)
		if err != nil || n < 1 || n > len(forks) {
			e.say(wire.LineErr, "There is no branch %s. Choose a number from 1 to %d.", number, len(forks))
			return
		}
		e.goTo(n - 1)
		return
	}
	for i, f := range forks {
		line := tr.T("branch %d: the original run", i+1)
		if f.At >= 0 {
			line = tr.T("branch %d: forked from branch %d at %v by %s", i+1, f.Parent+1, f.At, f.Text)
		}
		if i == current {
			line = tr.T("%s (current)", line)
		}
		e.printf(wire.LinePage, "%s", line)
	}
}
