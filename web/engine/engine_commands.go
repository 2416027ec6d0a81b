package engine

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/web/wire"
)

// metaWords begin the lines that are about the console and the run, and are no commands of the run. The page clears the
// console by itself.
var metaWords = [...]string{"help", "undo", "branch", "clear", "version", "measure", "metrics"}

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
		e.printf(wire.LineOut, "etcdscope %s, %s", version.Current, model)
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
				e.printf(wire.LinePage, "%s: %s", of, strings.Join(names, " · "))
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
		e.printf(wire.LinePage, "this console: %s", strings.Join(metaWords[:], " · "))
		e.printf(wire.LineNote, "help put tells more of one. Tab completes, ↑ brings earlier lines, Ctrl+R looks among "+
			"them, Esc leaves.")
		return
	}
	if verb == "kubectl" {
		e.printf(wire.LinePage, "kubectl %s …", strings.Join(script.AllKubectlCommands(), "|"))
		e.printf(wire.LinePage, "Asks a Kubernetes API server, as kubectl does: start one with apiserver add.")
		e.printf(wire.LinePage, "  kubectl create configmap app --from-literal=color=blue")
		e.printf(wire.LinePage, "  kubectl get pods -w")
		return
	}
	if verb == "facts" {
		for _, f := range script.Facts() {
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
		e.printf(wire.LinePage, "%s", v.Help)
		for _, x := range v.Examples {
			e.printf(wire.LinePage, "  %s", x)
		}
	}
	if !found {
		e.printf(wire.LineErr, "There is no command %q. Type help for what there is.", verb)
	}
}

// branch lists the branches, or goes to one.
func (e *Engine) branch(number string) {
	forks, current := e.run.Forks()
	if number != "" {
		n, err := strconv.Atoi(number)
		if err != nil || n < 1 || n > len(forks) {
			e.printf(wire.LineErr, "There is no branch %s: they count from 1 to %d.", number, len(forks))
			return
		}
		e.goTo(n - 1)
		return
	}
	for i, f := range forks {
		line := "branch " + strconv.Itoa(i+1) + ": the first"
		if f.At >= 0 {
			line = "branch " + strconv.Itoa(i+1) + ": from branch " + strconv.Itoa(f.Parent+1) + " at " +
				f.At.String() + ", with " + f.Text
		}
		if i == current {
			line += " (shown)"
		}
		e.printf(wire.LinePage, "%s", line)
	}
}
