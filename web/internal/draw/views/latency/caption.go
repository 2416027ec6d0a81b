package latency

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

func invite(c *picture.Canvas) {
	c.Invitation(c.Area, tr.T("Why a write takes as long as it does"),
		inspect.IfDurable(c.Frame,
			tr.T("A write crosses the network and has to reach a majority of disks before the client gets its reply.")),
		action.Control{Label: tr.T("Time some writes"), Action: inspect.Elected(c.Frame, "load 50/s", "run 3s", "load off",
			"run until quiet", "put release v1")})
	if len(c.Frame.Servers) == 0 {
		c.Say(topic.NothingWritten())
	}
	noteServers(c)
	c.Hint(tr.T("Try the example, or write your own key."))
}

func (m *Model) describe(c *picture.Canvas) {
	w, timing := &m.Write, m.Write.timing()
	ofAll := false
	switch {
	case w.Request != 0 && !w.Done:
		c.Say(timing.Waiting(inspect.Durable(c.Frame)))
	case m.Failed > 1:
		c.Say(topic.Failures(m.Now, m.Failed, m.PerSecond).With(w.Result.QuotedError()))
		if w.Err == "" {
			c.Hint(tr.T("The charts show only the writes that succeeded."))
		}
	case w.Err != "":
		c.Say(timing.Failure())
	case m.Count > 0 && (inspect.Loaded(c.Frame) || w.Request == 0):
		ofAll = true
		text := m.Period.Percentiles(sim.Time(m.P50), sim.Time(m.P99))
		if m.PerSecond > 1 {
			text = text.And(topic.Throughput(m.Now, m.PerSecond))
		}
		m.sayWithAdvice(c, text.Plain())
		noteServers(c)
	case w.heldUp():
		c.Say(timing.HeldUp())
	default:
		m.sayWithAdvice(c, timing.Success())
	}

	c.Text = c.Caption.Text
	if m.Count > 1 {
		cause := tr.T("Longest step: %s", resourceNames()[m.bottleneck()])
		if m.Slowest != "" {
			cause = m.slowestText()
		}
		summary := tr.T("p50 is %s and p99 is %s.", duration(m.P50), duration(m.P99)) + " " + cause + "."
		c.Text += " " + summary
		if ofAll {
			c.Text = summary
		}
	}
}

func noteServers(c *picture.Canvas) {
	if len(c.Frame.Servers) > 0 {
		c.Hint(tr.T("This view leaves out the writes of API servers."))
	}
}

// sayWithAdvice adds what the charts would hide: a member that is much slower than the others, or unanswered writes.
func (m *Model) sayWithAdvice(c *picture.Canvas, line say.Line) {
	switch {
	case m.Count > 1 && m.Slowest != "":
		c.Say(line.With(m.Compared.SlowMember(inspect.HostNamed(m.Slowest), sim.Time(m.SlowestP50))))
	case !m.Backlog.IsEmpty() && len(m.SlowDisks) == 0:
		c.Say(line.With(m.Backlog.Sentence()))
		c.Hint(tr.T("The charts show only the writes that succeeded."))
	default:
		c.Say(line)
		c.Hint(tr.T("Select a member's row to slow down its disk."))
	}
}

// change runs a fault or its repair. Without a load it then writes a key, so that the effect can be seen.
func change(f *wire.Frame, lines ...string) action.Action {
	if !inspect.Loaded(f) {
		lines = append(lines, "put release v2")
	}
	return inspect.Elected(f, lines...)
}

func diskMenu(f *wire.Frame, member string) action.Menu {
	return action.Menu{Title: tr.T("Disk of %s", member), Items: []action.Control{
		{Label: tr.T("5 times slower"), Action: change(f, "disk "+member+" slow 5")},
		{Label: tr.T("20 times slower"), Action: change(f, "disk "+member+" slow 20")},
		{Label: tr.T("Normal"), Action: change(f, "disk "+member+" ok")}}}
}

func (m *Model) offer(c *picture.Canvas) {
	f := c.Frame
	follower := ""
	for i := range f.Members {
		if f.Members[i].Role == wire.RoleFollower {
			follower = f.Members[i].Name
		}
	}

	disks := []action.Control{{Label: tr.T("Slow down every disk"), Action: change(f, "disk all slow 5")}}
	if follower != "" {
		disks = append(disks, action.Control{Label: tr.T("Slow down one follower's disk"),
			Action: change(f, "disk "+follower+" slow 5")})
	}
	if len(m.SlowDisks) > 0 {
		disks = append(disks, action.Control{Label: tr.T("Restore every disk"), Action: change(f, "disk all ok")})
	}

	loads := []action.Control{}
	for _, rate := range []int64{10, 100, 1000, 5000} {
		loads = append(loads, action.Control{Label: tr.T("%s writes a second", tr.Grouped(rate)),
			Action: inspect.Elected(f, "load "+text.Decimal(rate)+"/s")})
	}
	if inspect.Loaded(f) {
		loads = append(loads, action.Control{Label: tr.T("Stop load"), Action: inspect.StopLoad(f)})
	}

	c.Controls = []action.Control{
		{Label: tr.T("Write a key"), Action: action.Open{Form: action.Put}, Primary: m.Count > 0},
		{Label: tr.T("Load"), Action: action.Menu{Items: loads}},
		{Label: tr.T("Disks"), Action: action.Menu{Items: disks}},
	}
	if len(f.Members) > 1 {
		c.Controls = append(c.Controls, action.Control{Label: tr.T("Network"), Action: action.Menu{
			Title: tr.T("One-way latency between members"), Items: []action.Control{
				{Label: tr.T("1 ms: neighboring data centers"), Action: change(f, "latency all 1ms")},
				{Label: tr.T("30 ms: across a continent"), Action: change(f, "latency all 30ms")},
				{Label: tr.T("Normal"), Action: change(f, "latency all default")}}}})
	}
}
