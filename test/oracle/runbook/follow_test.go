//go:build runbook && linux

package runbook

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// progress is an operator's place in a recipe. A test has to take every step, in the recipe's order.
type progress struct {
	*operator
	recipe *runbook.Recipe
	left   []runbook.Step
}

func (o *operator) follow(r *runbook.Recipe, steps func(*progress)) {
	o.Helper()
	p := &progress{operator: o, recipe: r, left: r.Steps}
	steps(p)
	if len(p.left) > 0 {
		o.Fatalf("the test leaves out the step: %s", p.left[0].Say)
	}
	o.followed = append(o.followed, r.ID)
	if o.real() != nil && r != &runbook.Backup {
		o.expectBackupsWork()
	}
}

// expectBackupsWork does what a scheduled job would on each host where etcd runs, and checks that its file restores.
// The job has none of the recipe's variables.
func (o *operator) expectBackupsWork() {
	o.Helper()
	job := "set -e\n" + runbook.Join("connect").Text + "\n" + o.login +
		`directory=$(mktemp -d -p /var/lib); trap 'rm -r "$directory"' EXIT; cd "$directory"` + "\n" +
		runbook.Join("backup").Text + "\nBACKUP=$(ls)\n" + runbook.Join("check-backup").Text
	for h := range o.real().running {
		if out, ok := o.run(h, job); !ok || !strings.Contains(out, "The backup restores") {
			o.Fatalf("after %v, the backup on %s fails:\n%s", o.followed, h.name(), out)
		}
	}
}

// undo pastes a recipe's undo after some lines that set it up.
func (o *operator) undo(name string, r *runbook.Recipe, h host, before, pattern string) {
	o.Helper()
	if r.Undo.Block != name {
		o.Fatalf("the undo of %s is not %s", r.ID, name)
	}
	o.expectSample(name, o.expect(h, before+"\n"+runbook.Join(name).Text, true, pattern))
}

func (p *progress) next(name string) {
	p.Helper()
	if len(p.left) == 0 || p.left[0].Block != name {
		p.Fatalf("the recipe's next step is not %q: %v", name, p.left)
	}
	p.left = p.left[1:]
}

// paste runs the next step's block on some hosts, and returns the last output.
func (p *progress) paste(name, pattern string, on ...host) (out string) {
	p.Helper()
	p.next(name)
	text := runbook.Join(name).Text
	for _, h := range on {
		if p.round == interrupted {
			p.interrupt(h, text)
		}
		out = p.expect(h, text, true, pattern)
		if p.round == firstTime && p.recipe == p.subject {
			p.expectSample(name, out)
		}
		if strings.HasSuffix(name, "-values") {
			p.variables[h] = text + "\n"
		}
	}
	return out
}

// byHand does what the next step says, which has no block or one that is marked as untested.
func (p *progress) byHand(name string, do func()) {
	p.Helper()
	p.next(name)
	if name != "" && runbook.Join(name).Follows == nil {
		p.Fatalf("the block %s has to be run, or say which documentation it follows", name)
	}
	do()
}

func (p *progress) stopEtcd(on ...host) {
	p.Helper()
	p.byHand("stop-etcd", func() {
		for _, h := range on {
			p.stop(h)
		}
	})
}

// startEtcd returns once the members are listening, which is sooner than a person could go on.
func (p *progress) startEtcd(flags []string, on ...host) {
	p.Helper()
	p.byHand("start-etcd", func() {
		for _, h := range on {
			p.start(h, flags...)
		}
		for _, h := range on {
			// A learner refuses to check passwords, which also shows that it is listening.
			p.eventually(h, "etcdctl endpoint status || etcdctl endpoint status 2>&1 | grep 'not supported for learner'")
		}
	})
}
