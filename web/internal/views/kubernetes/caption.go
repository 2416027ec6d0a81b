package kubernetes

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/readings"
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

// outage explains why the API server that kubectl uses cannot serve although etcd has a quorum. Its text is empty if
// it can.
func (m *Model) outage(f *wire.Frame) (caption picture.Caption) {
	servers := f.Servers
	for i := range servers {
		switch s := &servers[i]; {
		case s.Name != m.Command.Server:
		case !s.Up || s.Paused:
			caption.Text = tr.T("API server %s is not responding, so its clients can't change anything.", s.Name)
			caption.Next = tr.T("Pods that are already running keep running.")
		case m.Stranded[s.Name] != "":
			caption.Text = tr.T("etcd has a quorum, but %s uses only %s, which are down or cut off.", s.Name,
				m.Stranded[s.Name])
			if fault := m.endpointFault(f, s); fault != "" {
				caption.Text = tr.T("etcd has a quorum, but %s uses only %s, which is %s.", s.Name, m.Stranded[s.Name], fault)
			}
			caption.Next = tr.T("An API server uses only the members in --etcd-servers. With kubeadm, that is the one " +
				"on its own machine.")
		}
	}
	if caption.Bad = true; len(servers) > 1 {
		caption.Next = tr.T("The simulator has no load balancer. Select a component to move it to another API server.")
	}
	return caption
}

// stageTexts say what happens in each stage, and why.
var stageTexts = [stages][2]string{
	{tr.Mark("kubectl's request is on its way through the API server."), tr.Mark("Only the API server talks to etcd.")},
	{tr.Mark("The write is on its way to etcd's leader."),
		tr.Mark("The leader puts every write in order, in the Raft log.")},
	{tr.Mark("The write is in the leader's log, and has to reach a quorum of disks."),
		tr.Mark("kubectl gets its answer once etcd has committed the write.")},
	{tr.Mark("The write is committed. Each member now applies it to its store."),
		tr.Mark("That gives it a revision, which Kubernetes calls the resourceVersion.")},
	{tr.Mark("A watch brings the change back to the API server's cache."),
		tr.Mark("From there it goes to every component that watches it.")},
	{tr.Mark("The controller manager has to make the number of pods match."),
		tr.Mark("It updates the ReplicaSet and then the pods. Each is another write to etcd.")},
	{tr.Mark("The scheduler has to pick a node for each new pod."),
		tr.Mark("The scheduler's choice is another write to etcd.")},
	{tr.Mark("Each node's kubelet has to start or stop its pods."),
		tr.Mark("A pod's status changes once its kubelet's report is stored in etcd.")},
}

func (m *Model) describe(c *picture.Canvas, p *progress) {
	total, running := m.pods()
	wanted := total + max(m.Wanted-m.Owned, 0)
	state := tr.N(wanted, "%d of %d pod is running.", "%d of %d pods are running.", running, wanted)
	outage := m.outage(c.Frame)
	switch {
	case m.HasRealServer:
		c.Caption = picture.Caption{Text: tr.T("This view shows only the simulated Kubernetes."),
			Next: tr.T("A real API server is one of the clients in the Cluster, Keys and Watches views.")}
	case len(m.Servers) == 0:
		c.Caption = picture.Caption{Text: tr.T("Kubernetes isn't running yet."),
			Next: tr.T("Start it to follow a kubectl command through etcd, until a pod runs.")}
	case !m.Quorum:
		c.Caption = picture.Caption{Bad: true,
			Text: tr.T("etcd has no quorum, so nothing can change, and kubectl get fails too."),
			Next: tr.T("Pods that are already running keep running.") + " " +
				tr.T("Real controllers soon lose their Leases and exit.")}
	case outage.Text != "":
		c.Caption = outage
	case m.Stale != "":
		c.Caption = inspect.StaleCache(m.Stale)
	case m.Full:
		c.Caption = picture.Caption{Bad: true, Text: tr.T("etcd is full, so the API server can't write anything."),
			Next: tr.T("To find out what filled it, choose More, then Count keys by resource.")}
	case !m.complete():
		c.Caption = picture.Caption{Text: tr.T("Objects are stored, but no pods will run yet."),
			Next: tr.T("That takes the controller manager, the scheduler and a kubelet.")}
	case p.failed && m.Command.Latest:
		c.Caption = picture.Caption{Bad: true, Text: tr.T("The request failed."), Next: readings.Key(m.Command.Output)}
	case m.Trace.Overdue && p.current <= InStore && !p.failed:
		c.Caption = picture.Caption{Bad: true,
			Text: tr.T("The API server did not answer the request within %s.", tr.Span(answerExpected)),
			Next: tr.T("The console shows what kubectl reports.")}
	case p.current < stages && !p.failed:
		c.Caption = picture.Caption{Text: tr.Lookup(stageTexts[p.current][0]), Next: tr.Lookup(stageTexts[p.current][1])}
		if p.current == OnDisks {
			c.Caption.Text = inspect.IfDurable(c.Frame, c.Caption.Text)
		}
		if p.obstacle != "" {
			c.Caption.Text, c.Caption.Next = tr.T("The change is held up (%s).", p.obstacle)+" "+state, c.Caption.Text
			bareQuorum := m.Connected < m.Voters && m.Connected == inspect.Quorum(m.Voters)
			if p.current == OnDisks && bareQuorum && inspect.Durable(c.Frame) {
				c.Caption.Next = tr.T("With only %d of %d members, a quorum needs every remaining disk.", m.Connected, m.Voters)
			}
		}
	case total > 0:
		c.Caption = picture.Caption{Text: state,
			Next: tr.T("Select any part to crash it, slow it down or cut it off. Then scale again.")}
	case m.Deployment != "":
		c.Caption = picture.Caption{Text: tr.T("The Deployment is stored in etcd. It has no pods at the moment."),
			Next: tr.T("The controller manager creates the pods that a Deployment asks for.")}
	default:
		c.Caption = picture.Caption{Text: tr.T("The control plane is running, with no pods."),
			Next: tr.T("Press Scale to deploy some, or type a kubectl command below.")}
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

// endpointFault says what is wrong with a stranded API server's member, if it has only one.
func (m *Model) endpointFault(f *wire.Frame, s *wire.Server) string {
	i := slices.IndexFunc(f.Members, func(x wire.Member) bool { return x.Name == m.Stranded[s.Name] })
	switch {
	case i < 0:
		return ""
	case !f.Members[i].Up || f.Members[i].Paused:
		return readings.Role(&f.Members[i])
	case cut(f, s.Name, f.Members[i].Name):
		return tr.T("unreachable")
	}
	return tr.T("cut off from the others")
}
