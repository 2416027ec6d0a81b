package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// commandWriter writes commands for a real cluster, and collects the manuals of those that are untested.
type commandWriter struct {
	reportWriter
	kubernetes, needsLogin bool
	ownSetup               bool // a distribution's commands connect by themselves

	written  []string
	untested []runbook.Manual
}

func (w *commandWriter) commands(b runbook.Block) {
	w.written = append(w.written, b.Text)
	for _, m := range b.Follows {
		if !slices.Contains(w.untested, m) {
			w.untested = append(w.untested, m)
		}
	}
	for line := range strings.SplitSeq(b.Text, "\n") {
		w.line("     " + line)
	}
}

func (w *commandWriter) noteUntested() {
	if w.untested != nil {
		w.heading("Our tests do not run these programs. The commands above follow their documentation:")
	}
	for _, m := range w.untested {
		w.line("  " + m.Program + ": " + m.URL)
	}
}

func (w *commandWriter) step(prefix string, s runbook.Step) {
	w.line("")
	w.paragraph(prefix, s.Say)
	if s.Block == "" {
		return
	}
	w.line("")
	if s.Host != "" {
		w.line("     # " + s.Host)
	}
	w.commands(runbook.Join(s.Block))
}

func (w *commandWriter) setup() {
	const indent = "     "
	connect := runbook.Step{Say: "First set up etcdctl in bash, on a member's host.", Block: "connect"}
	if w.kubernetes {
		connect.Say += " These are kubeadm's certificates, so change the paths if yours are elsewhere. Without TLS, " +
			"run only the last line."
	} else {
		connect.Block = runbook.PlainBlock(connect.Block)
	}
	w.step(indent, connect)
	if w.needsLogin {
		w.step(indent, runbook.Step{Block: "authenticate", Say: "Authentication is on, so etcdctl needs `--user root`. " +
			"Paste this by itself into each shell that you use, and it applies to every command."})
	}
	w.step(indent, runbook.Step{Say: "etcdctl now talks to 127.0.0.1:2379. Run `etcdctl member list`, and stop unless " +
		"it shows the cluster that you mean. For another address, add `--endpoints` to each etcdctl command that has none."})
}

func (w *commandWriter) recipe(r *runbook.Recipe, cautions []string) {
	w.section("Recipe: "+r.Title, strings.Join(cautions, " ")+" "+r.When)
	if !w.ownSetup {
		w.setup()
	}
	for i, s := range r.Steps {
		w.step(fmt.Sprintf("     %d. ", i+1), s)
	}
	if r.Undo != nil {
		w.heading("   " + runbook.UndoTitle)
		w.step("     ", *r.Undo)
	}
}
