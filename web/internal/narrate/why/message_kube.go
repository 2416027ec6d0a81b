package why

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// kubeMessage words what a client and an API server say to each other.
func kubeMessage(p *journal.Packet) say.Sentence {
	switch x := p.Payload.(type) {
	case *kubeapi.Request:
		has := carries(p, "kubeapi.Request")
		senders := has(field("Clients", x.Clients))
		if x.Clients > 1 {
			return say.That(senders, "%s informers on %v send %v a request: %s.", say.Count(x.Clients), p.From, p.To,
				kubeRequest(has, x))
		}
		return say.That(senders, "%v sends %v a request: %s.", p.From, p.To, kubeRequest(has, x))
	case *kubeapi.Response:
		return kubeResponse(p, x)
	case *kubeapi.Frame:
		has := carries(p, "kubeapi.Frame")
		receivers := has(field("Clients", x.Clients))
		if x.Clients > 1 {
			return say.That(receivers, "%v notifies %s informers on %v: %s.", p.From, say.Count(x.Clients), p.To,
				kubeEvents(has, x))
		}
		return say.That(receivers, "%v notifies %v: %s.", p.From, p.To, kubeEvents(has, x))
	case *kubeapi.Hangup:
		return say.That(carries(p, "kubeapi.Hangup")(), "%v cancels its request.", p.From)
	}
	return unworded(p)
}

// kubeRequest is a clause about what a request wants.
func kubeRequest(has claimer, r *kubeapi.Request) say.Sentence {
	names := r.Type().Names()
	asks := has(field("Verb", r.Verb), field("Resource", r.Resource), field("ResourceVersion", r.ResourceVersion),
		field("SendInitialEvents", r.SendInitialEvents))
	startsWithList := r.SendInitialEvents == "true" || r.ResourceVersion == "" || r.ResourceVersion == "0"
	switch {
	case r.Verb == kubeapi.Watch && startsWithList:
		return say.That(asks, "list and watch %s", names.Plural)
	case r.Verb == kubeapi.Watch:
		return say.That(asks, "watch %s from resourceVersion %s", names.Plural, r.ResourceVersion)
	case r.Verb == kubeapi.List:
		return say.Quote(asks, "list "+names.Plural)
	}
	return say.Quote(asks, strings.TrimSpace(r.Verb.String()+" "+names.Singular+" "+readings.ObjectName(r)))
}

func kubeResponse(p *journal.Packet, r *kubeapi.Response) say.Sentence {
	has, code := carries(p, "kubeapi.Response"), field("Code", r.Code)
	switch {
	case r.Code == 0 && r.Status != nil: // The server has reset the stream.
		return say.That(has(code, field("Status.Message", r.Status.Message)), "%v responds to %v with an error: %s.", p.From,
			p.To, r.Status.Message)
	case r.Status != nil && r.Status.Message != "":
		return say.That(has(code, field("Status.Message", r.Status.Message)), "%v responds to %v with %d: %s.", p.From, p.To,
			r.Code, r.Status.Message)
	case r.Object != nil:
		return say.That(has(field("Object.Name", r.Object.Name), field("Object.Version", r.Object.Version)),
			"%v responds to %v with %s at resourceVersion %d.", p.From, p.To, r.Object.Name, r.Object.Version)
	case r.List != nil:
		n := len(r.List.Items)
		return say.Plural(has(field("List.Items.len", n), field("List.Version", r.List.Version)), n,
			"%v responds to %v with %d object at resourceVersion %d.", "%v responds to %v with %d objects at "+
				"resourceVersion %d.", p.From, p.To, n, r.List.Version)
	}
	return say.That(has(code), "%v responds to %v with status %d.", p.From, p.To, r.Code)
}

// kubeEvents is a clause about the events that an API server sends.
func kubeEvents(has claimer, f *kubeapi.Frame) say.Sentence {
	n := len(f.Events)
	count := field("Events.len", n)
	switch {
	case n == 0 && f.End:
		return say.That(has(count, field("End", true)), "the watch has ended")
	case n != 1:
		return say.Plural(has(count), n, "%d event", "%d events", n)
	}

	e := &f.Events[0]
	kind := field("Events.0.Type", e.Type)
	switch {
	case e.Type == kubeapi.Error:
		return say.Quote(has(kind, field("Events.0.Status.Code", e.Status.Code)),
			fmt.Sprintf("%d, %s", e.Status.Code, e.Status.Message))
	case e.Type == kubeapi.Bookmark && e.InitialEnd:
		return say.That(has(field("Events.0.InitialEnd", true), field("Events.0.Version", e.Version)),
			"the initial list is complete at resourceVersion %d", e.Version)
	case e.Type == kubeapi.Bookmark:
		return say.That(has(field("Events.0.Type", kubeapi.Bookmark), field("Events.0.Version", e.Version)),
			"bookmark at resourceVersion %d", e.Version)
	}
	changed := has(kind, field("Events.0.Object.Name", e.Object.Name), field("Events.0.Object.Version", e.Object.Version))
	return say.That(changed, "%v %s at resourceVersion %d", e.Type.String(), e.Object.Name, e.Object.Version)
}
