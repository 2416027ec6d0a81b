//go:build runbook && linux

package runbook

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// simulatedCluster is the simulator, with the names and addresses of the real cluster.
type simulatedCluster struct {
	t      *testing.T
	runner *runner.Runner
	result *runner.Result

	staticPods bool
}

func newSimulatedCluster(t *testing.T, version string) *simulatedCluster {
	t.Helper()
	return beginSimulation(t, "version="+version+" initial-cluster="+initialCluster)
}

func beginSimulation(t *testing.T, settings string) *simulatedCluster {
	t.Helper()
	list, err := shell.Script("config " + settings)
	must(t, err)
	r, err := runner.Begin(list, runner.Options{})
	must(t, err)
	c := &simulatedCluster{t: t, runner: r}
	for _, h := range hosts {
		c.stop(h)
	}
	return c
}

// do runs lines of the script language.
func (c *simulatedCluster) do(format string, args ...any) {
	c.t.Helper()
	script := fmt.Sprintf(format, args...)
	list, err := shell.ScriptFor(script, []string{cp1.name(), cp2.name(), cp3.name()})
	if err != nil {
		c.t.Fatalf("%v in:\n%s", err, script)
	}
	c.result = c.runner.Continue(list)
	if failed := c.result.Failed(); len(failed) > 0 {
		c.t.Fatalf("%s: %s", failed[0].Text, failed[0].Seen)
	}
	if broken := c.result.World.Broken(); broken != nil {
		c.t.Fatalf("%v after:\n%s", broken, script)
	}
}

func (c *simulatedCluster) run(h host, text string) (out string, ok bool) {
	c.t.Helper()
	c.do("run 1ms")
	printed := c.result.World.Console().Printed()
	first := printed.Len()
	// A script stops at a line that fails, so the exit code is printed instead.
	c.do("ssh %s\nset +e\n%s\n[ $? = 0 ] && echo succeeded || echo failed\nexit", h.name(), text)
	printed = c.result.World.Console().Printed()
	for i := first; i < printed.Len(); i++ {
		p := printed.At(i)
		stdout, stderr, _ := p.Text()
		out += stdout + stderr
	}
	if strings.Contains(out, "etcdscope:") {
		c.t.Fatalf("the simulator refused:\n%s\n%s", text, out)
	}
	ok = strings.Contains(out, "succeeded\n")
	return strings.NewReplacer("succeeded\n", "", "failed\n", "").Replace(out), ok
}

func (c *simulatedCluster) mustRun(h host, text string) {
	c.t.Helper()
	if out, ok := c.run(h, text); !ok {
		c.t.Fatalf("%s\n%s", text, out)
	}
}

// start pastes the block. New flags go into the manifest first, or to restart where there is none.
func (c *simulatedCluster) start(h host, flags ...string) {
	c.t.Helper()
	if c.staticPods {
		c.editManifest(h, flags)
		defer c.do("run 1s")
	}
	if len(flags) == 0 || c.staticPods {
		c.mustRun(h, runbook.Join("start-etcd").Text)
		return
	}
	c.do("restart %s %s", h.name(), strings.Join(flags, " "))
}

func (c *simulatedCluster) stop(h host) { c.mustRun(h, runbook.Join("stop-etcd").Text) }

func (c *simulatedCluster) wipe(h host) { c.do("crash n%d\nwipe n%[1]d", h) }

func (c *simulatedCluster) isolate(h host) {
	for _, other := range hosts {
		if other != h {
			c.do("cut n%d - n%d", h, other)
		}
	}
}

func (c *simulatedCluster) await(what string, holds func() bool) {
	c.t.Helper()
	for range 120 {
		if holds() {
			return
		}
		c.do("run 1s")
	}
	c.t.Fatalf("gave up waiting until %s", what)
}

func (c *simulatedCluster) distribute(from host, file string) {
	c.mustRun(from, "cp "+file+" /root/backup.db")
	for _, h := range hosts {
		if c.staticPods && h != from { // Without the hosts setting, all machines see the same backups.
			c.mustRun(from, "scp /root/backup.db "+h.name()+":")
		}
	}
}

// fill uses fewer and larger values than the real cluster gets.
func (c *simulatedCluster) fill() (quota int) {
	quota = 200 << 20
	c.restartWith(fmt.Sprint("--quota-backend-bytes=", quota))
	c.do("load 200/s --key-space-size 2 --val-size 100000 --client c2\nrun until n1.alarms > 0 within 1m\n" +
		"load off --client c2")
	return quota
}

func (c *simulatedCluster) corrupt(damaged host, key, _, bad string) {
	c.restartWith("--corrupt-check-time=1s")
	c.do("corrupt n%d %s %s", damaged, key, bad)
}

func (c *simulatedCluster) restartWith(flag string) {
	for _, h := range hosts {
		c.stop(h)
		c.start(h, flag)
		c.do("run 5s")
	}
}
