package kubernetes

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/inspect"
	"github.com/etcdscope/etcdscope/web/wire"
)

func start(c *picture.Canvas) action.Control {
	return action.Control{Label: tr.T("Start the control plane"),
		Action: inspect.Elected(c.Frame, "controlplane start", inspect.AwaitServer, "run 1s")}
}

func invite(c *picture.Canvas) {
	c.Invitation(c.Area, tr.T("Kubernetes keeps everything in etcd"),
		tr.T("Start an API server, the controllers and three nodes. Then follow a kubectl command to etcd and back."),
		start(c))
	c.Caption = picture.Caption{Text: tr.T("Kubernetes isn't running yet."),
		Next: tr.T("In the console, the command for this is: controlplane start")}
}

const deployment = `kubectl apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: nginx}]}
EOF`

// flood fills a small quota, because the default one would take hours.
const flood = `config preset=etcd quota=2MiB
run until leader
controlplane start
` + inspect.AwaitServer + `
requests add create events 200/s
run until n1.alarms > 0 within 2m
requests remove
run 1s`

func (m *Model) complete() bool { return m.Manager && m.Scheduler && m.Kubelet }

func (m *Model) offer(c *picture.Canvas) {
	if !m.complete() {
		c.Controls = []action.Control{start(c)}
		c.Controls[0].Primary = len(c.Frame.Servers) > 0
	}
	if len(c.Frame.Servers) == 0 {
		return
	}
	if m.Deployment == "" {
		c.Controls = append(c.Controls,
			action.Control{Label: tr.T("Deploy 3 pods"), Action: inspect.Play(deployment), Primary: m.complete()})
	} else {
		var sizes []action.Control
		for _, n := range []int{0, 1, 3, 6, 30} {
			sizes = append(sizes, action.Control{Label: tr.N(n, "%d pod", "%d pods", n),
				Action: inspect.Play("kubectl scale deployment " + m.Deployment + " --replicas=" + strconv.Itoa(n))})
		}
		c.Controls = append(c.Controls,
			action.Control{Label: tr.T("Scale"), Action: action.Menu{Title: m.Deployment, Items: sizes}, Primary: m.complete()})
		c.More = []action.Control{
			{Label: tr.T("Delete deployment"), Action: inspect.Play("kubectl delete deployment " + m.Deployment)}}
	}
	list := func(command string) action.Run { return action.Run{Script: command, Play: true, Output: true} }
	c.Controls = append(c.Controls, action.Control{Label: tr.T("List pods"), Action: list("kubectl get pods -o wide")})
	c.More = append(c.More,
		action.Control{Label: tr.T("List the keys in etcd"), Action: list("get /registry/ --prefix --keys-only --limit 50")},
		action.Control{Label: tr.T("Add an API server"), Action: inspect.Play("apiserver add")},
		action.Control{Label: tr.T("Fill etcd with Events (new run)"), Action: inspect.Play(flood)})
	count := action.Control{Label: tr.T("Count keys by resource"), Primary: m.Full,
		Action: list("etcdctl get /registry --prefix --keys-only | grep / | cut -d/ -f3 | sort | uniq -c | sort -rn")}
	if m.Full {
		c.Controls = []action.Control{count, {Label: tr.T("Show the database file"), Action: action.Show{ID: "disk"}}}
	} else {
		c.More = append(c.More, count)
	}
	if m.Unreported {
		c.More = append(c.More, action.Control{Label: tr.T("Turn on Events and Nodes"),
			Action: inspect.Play("controlplane start --events --register-nodes")})
	}
}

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

// outage explains why no API server can serve although etcd has a quorum. Its text is empty if one can.
func (m *Model) outage(servers []wire.Server) picture.Caption {
	caption := picture.Caption{Bad: true, Text: tr.T("No API server is responding, so nothing in Kubernetes can change."),
		Next: tr.T("Pods that are already running keep running.")}
	for i := range servers {
		s := &servers[i]
		if !s.Up || s.Paused {
			continue
		}
		if m.Stranded[s.Name] == "" {
			return picture.Caption{}
		}
		caption.Text = tr.N(1+strings.Count(m.Stranded[s.Name], ","),
			"etcd has a quorum, but %s uses only %s, which is down or cut off.",
			"etcd has a quorum, but %s uses only %s, which are down or cut off.", s.Name, m.Stranded[s.Name])
		caption.Next = tr.T("An API server uses only the members in --etcd-servers. With kubeadm, that is the one " +
			"on its own machine.")
	}
	return caption
}

func (m *Model) describe(c *picture.Canvas) {
	total, running := m.pods()
	state := tr.N(total, "%d of %d pod is running.", "%d of %d pods are running.", running, total)
	outage := m.outage(c.Frame.Servers)
	switch steps := m.Trace.Steps; {
	case !m.Quorum:
		c.Caption = picture.Caption{Bad: true, Text: tr.T("etcd has no quorum, so nothing in Kubernetes can change."),
			Next: tr.T("Pods that are already running keep running.")}
	case outage.Text != "":
		c.Caption = outage
	case m.Full:
		c.Caption = picture.Caption{Bad: true, Text: tr.T("etcd is full, so the API server can't write anything."),
			Next: tr.T("Count the keys by resource to find out what filled it.")}
	case !m.complete():
		c.Caption = picture.Caption{Text: tr.T("Objects are stored, but no pods will run yet."),
			Next: tr.T("That takes the controller manager, the scheduler and a kubelet.")}
	case running < total:
		c.Caption = picture.Caption{Text: state,
			Next: tr.T("A pod is shown as Running once its kubelet's report is stored in etcd.")}
	case total > 0:
		c.Caption = picture.Caption{Text: state,
			Next: tr.T("The API server saved each change in etcd, and a watch told the next component.")}
	case m.Trace.Overdue:
		c.Caption = picture.Caption{Bad: true,
			Text: tr.T("The API server did not answer the request within %s.", text.Span(answerExpected)),
			Next: tr.T("The console shows what kubectl reports.")}
	case len(steps) > 0 && steps[len(steps)-1].Kind < Answered:
		c.Caption = picture.Caption{Text: tr.T("The request is on its way to etcd."),
			Next: tr.T("kubectl gets its answer once etcd has committed the write.")}
	case m.Deployment != "":
		c.Caption = picture.Caption{Text: tr.T("The Deployment is stored in etcd. It has no pods at the moment."),
			Next: tr.T("The controller manager creates the pods that a Deployment asks for.")}
	default:
		c.Caption = picture.Caption{Text: tr.T("The control plane is running, with no pods."),
			Next: tr.T("Deploy some, or type a kubectl command below.")}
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
