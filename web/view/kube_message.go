package view

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// What clients and API servers say to each other, in words.

// kubeName names such a message: its whole name, and a short one.
func kubeName(p *journal.Packet) (whole, short string) {
	switch x := p.Payload.(type) {
	case *kubeapi.Request:
		return x.Verb.String() + " " + cmp.Or(objectName(x), x.Type().Names().Plural), x.Verb.String()
	case *kubeapi.Response:
		return answerOfServer(x)
	case *kubeapi.Frame:
		if len(x.Events) == 1 && x.Events[0].Object != nil {
			return x.Label() + " " + x.Events[0].Object.Name, x.Label()
		}
		if len(x.Events) == 1 && x.Events[0].Type == kubeapi.Error {
			return fmt.Sprintf("ERROR %d", x.Events[0].Status.Code), "ERROR"
		}
		return x.Label(), x.Label()
	}
	return p.Label(), p.Label()
}

func answerOfServer(r *kubeapi.Response) (whole, short string) {
	short = fmt.Sprint(r.Code)
	switch {
	case r.Code == 0:
		return tr.T("connection lost"), tr.T("lost")
	case r.Status != nil && r.Code >= 400:
		return short + " " + string(r.Status.Reason), short
	case r.Object != nil:
		return fmt.Sprintf("%s %s, rv %d", short, r.Object.Name, r.Object.Version), short
	case r.List != nil:
		return tr.N(len(r.List.Items), "%s %d object, rv %d", "%s %d objects, rv %d", short, len(r.List.Items),
			r.List.Version), short
	}
	return short + " OK", short
}

// kubeSentence says what such a message says.
func kubeSentence(p *journal.Packet) sentence {
	switch x := p.Payload.(type) {
	case *kubeapi.Request:
		if x.Clients > 1 {
			return worded("%s informers on %v send %v a request: %s.", tr.Grouped(int64(x.Clients)), p.From, p.To, requestText(x))
		}
		return worded("%v sends %v a request: %s.", p.From, p.To, requestText(x))
	case *kubeapi.Response:
		if x.Status != nil && x.Status.Message != "" {
			return worded("%v responds to %v with %d: %s.", p.From, p.To, x.Code, x.Status.Message)
		}
		whole, _ := answerOfServer(x)
		return worded("%v responds to %v: %s.", p.From, p.To, whole)
	case *kubeapi.Frame:
		if x.Clients > 1 {
			return worded("%v notifies %s informers on %v: %s.", p.From, tr.Grouped(int64(x.Clients)), p.To, eventsText(x))
		}
		return worded("%v notifies %v: %s.", p.From, p.To, eventsText(x))
	case *kubeapi.Hangup:
		return worded("%v cancels its request.", p.From)
	}
	return worded("%v to %v: %s.", p.From, p.To, p.Label())
}

// requestText says what a request wants.
func requestText(r *kubeapi.Request) string {
	names := r.Type().Names()
	switch {
	case r.Verb == kubeapi.Watch && (r.SendInitialEvents == "true" || r.ResourceVersion == "" || r.ResourceVersion == "0"):
		return tr.T("list and watch %s", names.Plural)
	case r.Verb == kubeapi.Watch:
		return tr.T("watch %s from resourceVersion %s", names.Plural, r.ResourceVersion)
	case r.Verb == kubeapi.List:
		return "list " + names.Plural
	}
	return strings.TrimSpace(r.Verb.String() + " " + names.Singular + " " + objectName(r))
}

// objectName is the name of the object that a request is about; "" if it is about none or the server is to find one.
func objectName(r *kubeapi.Request) string {
	if r.Name != "" || r.Body == "" {
		return r.Name
	}
	v, _ := json.Parse(r.Body) // of what is no JSON nothing is known
	return v.Get("metadata", "name").Text
}

// eventsText describes the events that an API server sends.
func eventsText(f *kubeapi.Frame) string {
	switch {
	case len(f.Events) == 0:
		return tr.T("the watch has ended")
	case len(f.Events) > 1:
		return countEvents(len(f.Events))
	}
	e := &f.Events[0]
	switch {
	case e.Type == kubeapi.Error:
		return fmt.Sprintf("%d, %s", e.Status.Code, e.Status.Message)
	case e.Type == kubeapi.Bookmark && e.InitialEnd:
		return tr.T("the initial list is complete at resourceVersion %d", e.Version)
	case e.Type == kubeapi.Bookmark:
		return tr.T("bookmark at resourceVersion %d", e.Version)
	}
	return tr.T("%v %s at resourceVersion %d", e.Type, e.Object.Name, e.Object.Version)
}

// isKube reports whether a packet goes between a client and an API server.
func isKube(p *journal.Packet) bool { return !p.From.IsMember() && !p.To.IsMember() }

// kubeRules are those that explain what a client and an API server say to each other.
func kubeRules(p *journal.Packet) []rule.ID {
	switch x := p.Payload.(type) {
	case *kubeapi.Request:
		switch {
		case x.Verb == kubeapi.List && x.ResourceVersion == "":
			return []rule.ID{rule.ConsistentCacheRead}
		case x.Verb == kubeapi.Watch && x.SendInitialEvents == "true":
			return []rule.ID{rule.WatchList, rule.ConsistentCacheRead}
		case x.Verb == kubeapi.Watch:
			return []rule.ID{rule.WatchCacheWindow}
		}
	case *kubeapi.Frame:
		if len(x.Events) > 0 && x.Events[0].Type == kubeapi.Error {
			return []rule.ID{rule.WatchCacheWindow}
		}
		return []rule.ID{rule.OneEtcdWatch}
	}
	return nil
}
