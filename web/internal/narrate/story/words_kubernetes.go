package story

import (
	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// program names the sender of a request. Its machine says little, because kubectl and the controllers may share one.
func program(x *kubeapi.Request) string {
	switch x.Agent {
	case kubectl:
		return kubectl
	case actors.Manager.String():
		return tr.T("The controller manager")
	case actors.Scheduler.String():
		return tr.T("The scheduler")
	case actors.Kubelet.String():
		return tr.T("A kubelet")
	}
	return tr.T("A client")
}

// sent claims that a program has sent a request.
func sent(p *journal.Packet, x *kubeapi.Request) claim.Claim {
	return claim.All{
		claim.Recorded{Seq: p.Record, Kind: journal.Sent, Text: x.Agent, Numbers: []int64{int64(x.ID)}},
		claim.KubeCall{Record: p.Record, Verb: x.Verb, Resource: x.Resource, Sub: x.Sub, Server: p.To},
	}
}

func (b *Beat) kubernetesLine() say.Line {
	p := b.last()
	switch x := p.Packet.Payload.(type) {
	case *kubeapi.Request:
		asks, names := sent(p.Packet, x), x.Type().Names()
		if x.Verb == kubeapi.List || x.Verb == kubeapi.Watch {
			return say.That(asks, "%s asks %v to %v %s", program(x), p.Packet.To, x.Verb, names.Plural).Plain()
		}
		return say.That(asks, "%s asks %v to %v the %s", program(x), p.Packet.To, x.Verb, names.Singular).Plain()
	case *kubeapi.Response:
		if b.topic.kind == kubeWritten {
			return kubeWriteLine(p, x)
		}
		return kubeResponseLine(p, x)
	}

	x := p.Packet.Payload.(*kubeapi.Frame)
	event := &x.Events[0]
	if event.Type != kubeapi.Error {
		notifies := p.recorded(journal.Sent, int64(x.Clients))
		return say.That(notifies, "%v notifies %v informers", p.Where, say.Count(x.Clients)).Plain().
			With(say.That(notifies, "It serves them all from its watch cache."))
	}
	ends := p.recorded(journal.Sent, int64(event.Status.Code))
	return say.That(ends, "%v ends a watch with status %d", p.Where, event.Status.Code).Bad().
		With(say.Quote(ends, tr.Clip(event.Status.Message, maxQuote)))
}

func kubeResponseLine(p *part, x *kubeapi.Response) say.Line {
	responds := p.recorded(journal.Sent, int64(x.Code))
	line := say.That(responds, "%v responds with status %d", p.Where, x.Code).Plain()
	if x.Code == 0 {
		line = say.That(responds, "%v drops the request without a response", p.Where).Plain()
	}
	if x.Code/100 == 2 {
		return say.That(responds, "%v reports success (status %d)", p.Where, x.Code).Plain()
	}
	if x.Status == nil {
		return line
	}
	return line.Text.Bad().With(say.Quote(responds, tr.Clip(x.Status.Message, maxQuote)))
}

func kubeWriteLine(p *part, response *kubeapi.Response) say.Line {
	packet, x := p.focus.kubeRequest(response)
	done := claim.All{sent(packet, x), p.recorded(journal.Sent, int64(x.ID), int64(response.Code))}
	switch who, kind := program(x), x.Type().Names().Kind; {
	case x.Sub == "binding":
		return say.That(done, "%s assigns a pod to a node", who).Plain().
			With(say.That(done, "That is another write to etcd."))
	case x.Sub == "status":
		return say.That(done, "%s updates a pod's status", who).Plain()
	case x.Verb == kubeapi.Create:
		return say.That(done, "%s creates a %s", who, kind).Plain().With(onlyFirst(done, x))
	case x.Verb == kubeapi.Delete:
		return say.That(done, "%s deletes a %s", who, kind).Plain().With(onlyFirst(done, x))
	default:
		return say.That(done, "%s updates the %s", who, kind).Plain()
	}
}

func onlyFirst(done claim.Claim, x *kubeapi.Request) say.Sentence {
	if x.Resource != kubeapi.Pods {
		return say.Sentence{}
	}
	return say.That(done, "If there are more, only the first is listed.")
}
