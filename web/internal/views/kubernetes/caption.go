package kubernetes

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/inspect"
	"github.com/etcdscope/etcdscope/web/wire"
)

func (t *Trace) sentence(s *Step) string {
	if s.Unconfirmed {
		return t.confirmed(s) + " " + tr.T("More writes are unconfirmed.")
	}
	return t.confirmed(s)
}

func (t *Trace) confirmed(s *Step) string {
	switch s.Kind {
	case Asked:
		return tr.T("kubectl sends the API server a request: %s.", s.Detail)
	case Stored:
		return tr.T("The API server checks it and writes one key:")
	case Committed:
		return tr.T("etcd commits the write as revision %d.", t.Revision)
	case Answered:
		if t.Uncertain {
			return tr.T("kubectl gets an error, though etcd may have committed the write:")
		}
		if s.Failed {
			return tr.T("The API server returns an error:")
		}
		return tr.T("The API server tells kubectl that it worked (%s).", s.Detail)
	case Notified:
		return tr.T("A watch brings the change to the controllers.")
	case Scheduled:
		return tr.N(s.Count, "The scheduler assigns %d pod to a node.", "The scheduler assigns %d pods to nodes.", s.Count)
	case Started:
		if s.Detail != "" {
			return tr.N(s.Count, "A kubelet stops %d pod.", "The kubelets stop %d pods.", s.Count)
		}
		return tr.N(s.Count, "A kubelet starts %d pod.", "The kubelets start %d pods.", s.Count)
	}
	switch {
	case s.Count == 0:
		return tr.T("The controller manager writes a ReplicaSet.")
	case s.Detail != "":
		return tr.N(s.Count, "The controller manager deletes %d pod.", "The controller manager deletes %d pods.", s.Count)
	}
	return tr.N(s.Count, "The controller manager creates %d pod.", "The controller manager creates %d pods.", s.Count)
}

func (m *Model) describe(c *picture.Canvas, p *progress) {
	if !m.explainOutage(c) {
		m.explainCommand(c, p)
	}
	parts := []string{c.Caption.Text}
	for i := range m.Trace.Steps {
		s := &m.Trace.Steps[i]
		if parts = append(parts, m.Trace.sentence(s)); s.Kind == Stored || s.Failed {
			parts = append(parts, s.Detail+".")
		}
	}
	c.Text = strings.Join(parts, " ")
}

// explainOutage sets the caption, and returns true, if kubectl cannot be expected to work at all.
func (m *Model) explainOutage(c *picture.Canvas) bool {
	outage := m.serverOutage(c.Frame)
	switch {
	case m.HasRealServer:
		c.Hint(tr.T("This view shows only the simulated Kubernetes."))
		c.Hint(tr.T("A real API server is one of the clients in the Cluster, Keys and Watches views."))
	case len(m.Servers) == 0:
		c.Say(topic.NoKubernetes())
		c.Hint(tr.T("Start it to follow a kubectl command through etcd, until a pod runs."))
	case !m.Quorum.Exists():
		c.Say(m.Quorum.KubernetesFrozen())
	case !outage.IsZero() && len(m.Servers) > 1:
		c.Say(outage.Text.Bad())
		c.Hint(tr.T("The simulator has no load balancer. Select a component to move it to another API server."))
	case !outage.IsZero():
		c.Say(outage)
	case m.Stale != 0:
		c.Say(topic.StaleCache(m.Stale))
	case m.Quorum.Condition == status.NoSpace:
		c.Say(m.Quorum.KubernetesFull())
		c.Hint(tr.T("To find out what filled it, choose More, then Count keys by resource."))
	default:
		return false
	}
	return true
}

// serverOutage explains why the API server that kubectl uses cannot serve although etcd has a quorum, if it cannot.
func (m *Model) serverOutage(f *wire.Frame) say.Line {
	for i := range f.Servers {
		switch s := &f.Servers[i]; {
		case s.Name != m.Command.Server:
		case !s.Up || s.Paused:
			return topic.ServerDown(inspect.HostNamed(s.Name))
		case m.strandedServer(s.Name) != nil:
			return m.strandedServer(s.Name).Line(&m.Quorum)
		}
	}
	return say.Line{}
}

// explainCommand sets a caption about the latest command, or about the pods once that is over.
func (m *Model) explainCommand(c *picture.Canvas, p *progress) {
	total, running := m.pods()
	pods := topic.Pods{Member: m.Member, Running: running, Expected: total + max(m.Wanted-m.Owned, 0)}
	isDurable := inspect.Durable(c.Frame)
	stage := m.stageLine(p, pods, isDurable)
	switch {
	case !m.complete() && running == 0:
		c.Say(pods.NoControllers())
	case p.failed && m.Command.Latest:
		c.Say(topic.KubectlError(m.Command.Output))
	case m.Trace.Overdue && p.current <= InStore && !p.failed:
		c.Say(topic.Overdue(m.Trace.Steps[0].Record, answerExpected))
		c.Hint(tr.T("The console shows what kubectl reports."))
	case !stage.IsZero() && p.obstacle.Label != "":
		detail := stage.Text
		isBare := m.Quorum.Connected < m.Quorum.Voters && m.Quorum.Connected == m.Quorum.Needed
		if p.current == OnDisks && m.Trace.Change.Holder != 0 && isBare && isDurable {
			detail = m.Quorum.NeedsEveryDisk()
		}
		c.Say(p.obstacle.Sentence().And(pods.Count()).Plain().With(detail))
	case !stage.IsZero():
		c.Say(stage)
	case total > 0:
		c.Say(pods.Count().Plain())
		c.Hint(tr.T("Select any part to crash it, slow it down or cut it off. Then scale again."))
	case m.Deployment != "":
		c.Say(pods.EmptyDeployment())
	default:
		hasEnded := func(x Component) bool { return x.Link == inspect.Canceled }
		c.Say(pods.None(!slices.ContainsFunc(m.Components, hasEnded)))
		c.Hint(tr.T("Press Scale to deploy some, or type a kubectl command below."))
	}
}

// stageLine says what happens in the current stage. It says nothing if the command is over.
func (m *Model) stageLine(p *progress, pods topic.Pods, isDurable bool) say.Line {
	change := m.Trace.Change
	switch {
	case p.failed:
	case p.current == Requested && m.Command.Running:
		return topic.AtAPIServer()
	case p.current == InLog:
		return change.Unlogged()
	case p.current == OnDisks:
		return change.Logged(isDurable)
	case p.current == InStore:
		return change.Committed()
	case p.current == Watched && change.Revision != 0:
		return change.Applied()
	case p.current == Watched, p.current == Controlled:
		return pods.Unreconciled()
	case p.current == Placed:
		return pods.Unscheduled()
	case p.current == Runs:
		return pods.Unsettled()
	}
	return say.Line{}
}
