package kubernetes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Stage is a point on a command's way.
type Stage int

// The stages.
const (
	Requested Stage = iota
	InLog
	OnDisks
	InStore
	Watched
	Controlled
	Placed
	Runs
	stages
)

var stageNames = [stages]string{tr.Mark("Request"), tr.Mark("Raft log"), tr.Mark("Quorum on disk"), tr.Mark("Store"),
	tr.Mark("Watch"), tr.Mark("Controller"), tr.Mark("Scheduler"), tr.Mark("Kubelet")}

// progress is how far the latest command has come.
type progress struct {
	passed   [stages]int64  // as in Trace
	current  Stage          // stages if nothing is left to wait for
	obstacle topic.Obstacle // what holds up the current stage, if anything does
	failed   bool
}

// progress takes the first stages from the trace. The last three wait for as long as the store has work for them.
func (m *Model) progress(f *wire.Frame) (p progress) {
	t := &m.Trace
	if !m.Command.Traced && (m.Command.Running || m.Command.Failed) {
		p.failed, p.obstacle = m.Command.Failed, m.obstacle(f, Requested)
		return p
	}
	refused := slices.ContainsFunc(t.Steps, func(s Step) bool { return s.Kind == Answered && s.Failed })
	if refused && !m.Command.Traced && t.Passed[InStore] == 0 { // The trace is of an earlier command, which is over.
		return progress{current: stages}
	}
	p.passed = t.Passed
	answered := len(t.Steps) == 0
	for _, s := range t.Steps {
		answered = answered || s.Kind == Answered && !s.Failed
		if s.Kind >= Notified {
			p.passed[Watched+Stage(s.Kind-Notified)] = s.At
		}
	}
	switch total, running := m.pods(); {
	case p.passed[InStore] == 0 && !answered:
		p.current, p.failed = Stage(slices.Index(p.passed[:], 0)), m.Command.Failed
	case len(t.Steps) == 0 || m.Wanted == m.Owned && running == total:
		p.current = stages
	case slices.Max(p.passed[Watched:]) == 0 && m.Wanted != m.Owned && find(m.Components, Manager, "").trouble() == "":
		p.current = Watched
	case m.Wanted != m.Owned:
		p.current = Controlled
	case m.Nodes[0].Total > 0:
		p.current = Placed
	default:
		p.current = Runs
	}
	p.obstacle = m.obstacle(f, p.current)
	if !m.Command.Traced { // The times are an earlier write's, and would be taken for those of a read.
		p.passed = [stages]int64{}
	}
	return p
}

// obstacle names the fault that holds up a stage. Every stage needs etcd, because each component writes its result.
func (m *Model) obstacle(f *wire.Frame, s Stage) (own topic.Obstacle) {
	if s == stages {
		return own
	}
	server := m.Command.Server
	var standby topic.Obstacle // It comes last, because a fault of etcd or of the API server would be its cause.
	check := func(name string, kind actors.Kind, c *Component) {
		if trouble := c.trouble(); trouble != "" {
			own = topic.FaultyComponent(name+": "+trouble, kind)
			return
		}
		server = c.Server
		if c.LacksLease {
			standby = topic.FaultyComponent(name+": "+tr.T("waiting for its Lease"), kind)
		}
	}
	switch s {
	case Requested:
		if cut(f, m.Command.Client, server) {
			own = topic.CutLink("kubectl: "+tr.T("cut off"), inspect.HostNamed(m.Command.Client), inspect.HostNamed(server))
		}
	case Watched, Controlled:
		check("controller manager", actors.Manager, find(m.Components, Manager, ""))
	case Placed:
		check("scheduler", actors.Scheduler, find(m.Components, Scheduler, ""))
	case Runs:
		stuck := map[string][]string{} // nodes, by their trouble
		for _, n := range m.Nodes {
			if c := find(m.Components, Kubelet, n.Name); n.Running < n.Total {
				stuck[c.trouble()] = append(stuck[c.trouble()], n.Name)
				check(strings.Join(stuck[c.trouble()], ", "), actors.Kubelet, c)
			}
		}
	default:
	}
	if own.Label != "" {
		return own
	}
	if !m.Quorum.Exists() {
		return m.Quorum.LostQuorum(tr.T("no quorum"))
	}
	for i := range f.Servers {
		if trouble := m.serverTrouble(&f.Servers[i]); f.Servers[i].Name == server && trouble != "" && s != OnDisks {
			return topic.FaultyServer(server+": "+trouble, inspect.HostNamed(server))
		}
	}
	if s < OnDisks && m.Command.Waited < longWait { // The write has not needed a disk yet.
		return own
	}
	if slow := m.etcdObstacle(f, server); slow.Label != "" {
		return slow
	}
	return standby
}

// etcdObstacle returns what makes a server's writes wait. A slow disk does if it is the leader's, if the server uses
// that member, or if there is no quorum without it.
func (m *Model) etcdObstacle(f *wire.Frame, server string) topic.Obstacle {
	if m.Quorum.Leader == 0 {
		return topic.NoLeader(tr.T("no leader"))
	}
	var slow []string // the members' troubles
	var members say.Hosts
	needed := false
	k := slices.IndexFunc(f.Servers, func(s wire.Server) bool { return s.Name == server })
	for i := range m.Log.Rows {
		if row := &m.Log.Rows[i]; m.Stores[i].Trouble != "" && slices.Contains(m.Log.Running, row.Name) {
			slow, members = append(slow, m.Stores[i].Trouble), members.With(sim.Member(i+1))
			needed = needed || row.Role == wire.RoleLeader || k >= 0 && slices.Equal(m.Servers[k].Members, []string{row.Name})
		}
	}
	switch {
	case slow == nil || !needed && m.Quorum.Connected-len(slow) >= m.Quorum.Needed:
		return topic.Obstacle{}
	case len(slow) == 1:
		return topic.FaultyDisks(tr.T("%s on %s", slow[0], members), members)
	case slices.Min(slow) == slices.Max(slow):
		return topic.FaultyDisks(tr.T("%s on %s", slow[0], tr.N(len(slow), "%d member", "%d members", len(slow))), members)
	}
	return topic.FaultyDisks(tr.T("%d faulty disks", len(slow)), members)
}

func (m *Model) serverTrouble(s *wire.Server) string {
	switch {
	case !s.Up:
		return tr.T("down")
	case s.Paused:
		return tr.T("paused")
	case !m.Quorum.Exists():
		return tr.T("etcd unavailable")
	case m.strandedServer(s.Name) != nil:
		return tr.T("can't use %s", m.strandedServer(s.Name).Members())
	case !s.Ready:
		return tr.T("not ready")
	}
	return ""
}

// blocked says what keeps a component from its work, whether the fault is its own or its API server's.
func (m *Model) blocked(f *wire.Frame, c *Component) string {
	if c.trouble() == "" && c.LacksLease {
		return tr.T("waiting for its Lease")
	}
	if c.trouble() == "" && slices.ContainsFunc(f.Servers, func(s wire.Server) bool {
		return s.Name == c.Server && (!s.Up || s.Paused || !m.Quorum.Exists() || m.strandedServer(s.Name) != nil)
	}) {
		return tr.T("can't write through %s", c.Server)
	}
	return c.trouble()
}

// longWait is when a command starts to feel slow.
const longWait = 250 * sim.Millisecond

const stagesHeight = 62.0

// minNamedStage is the width that each stage needs for all of them to be named.
const minNamedStage = 76

// drawStages draws the stages as a line of dots. If their names do not fit, it names only the current one.
func (m *Model) drawStages(c *picture.Canvas, box scene.Rect, p *progress) {
	step, y := box.W/float64(stages), box.Y+12
	x := func(s Stage) float64 { return box.X + (float64(s)+0.5)*step }
	color, soft, note := picture.Data, picture.DataSoft, p.obstacle.Label
	switch count := m.Log.Count; {
	case p.failed:
		color, soft, note = picture.Bad, picture.BadSoft, tr.T("failed")
	case note != "":
		color, soft = picture.Slow, picture.SlowSoft
	case p.current == OnDisks && count.Entry == m.Trace.Entry:
		note = tr.T("%d of %d", count.Have, m.Quorum.Needed)
	}

	// Once nothing is left to wait for, the line ends at the last stage that the command has passed.
	reached := p.current
	for reached == stages || p.current == stages && reached > 0 && p.passed[reached] == 0 {
		reached--
	}
	c.Begin("stages")
	c.Line(x(0), y, x(Runs), y, picture.Paint{Stroke: picture.Rule, Width: 2})
	c.Line(x(0), y, x(reached), y, picture.Paint{Stroke: picture.Data, Width: 3})
	for s := range stages {
		radius, paint, style := 7.0, picture.Paint{Fill: picture.Panel, Stroke: picture.Edge}, picture.Note
		detail, small := "", picture.Small
		switch {
		case s == p.current:
			radius, paint, style = 11, picture.Paint{Fill: soft, Stroke: color, Width: 2.5}, picture.Strong
			detail, small = note, small.In(color).Heavy()
		case s < p.current && p.passed[s] > 0:
			paint, style, detail = picture.Paint{Fill: picture.Data}, picture.Body, tr.T("after %s", tr.Span(p.passed[s]))
		}
		c.BeginAt("stage "+stageNames[s], x(s), y)
		c.Circle(x(s), y, radius, paint)
		name := tr.Lookup(stageNames[s])
		if s == OnDisks && !inspect.Durable(c.Frame) {
			name = tr.T("Quorum")
		}
		switch {
		case step >= minNamedStage:
			c.WriteFirst(x(s), y+24, step-2, style.Centered(), name, strings.Fields(name)[0])
			_, brief, _ := strings.Cut(detail, ": ")
			if s != p.current {
				brief = tr.Span(p.passed[s])
			}
			if !c.WriteFirst(x(s), y+42, step-2, small.Centered(), detail, cmp.Or(brief, detail)) {
				c.WriteIn(x(s), y+42, step-2, tr.T("waiting"), small.Centered())
			}
		case s == reached:
			name = tr.T("Step %d: %s", s+1, name)
			label := style.Fit(strings.TrimSuffix(name+" · "+detail, " · "), box.W)
			half := style.Width(label) / 2
			c.Write(min(max(x(s), box.X+half), box.X+box.W-half), y+23, label, style.Centered())
		}
	}
}
