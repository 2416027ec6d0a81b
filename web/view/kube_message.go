package view

import (
	"cmp"
	"fmt"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// What clients and API servers say to each other, in words.

// kubeName names such a message: its whole name, and a short one.
func kubeName(p *journal.Packet) (whole, short string) {
	switch x := p.Payload.(type) {
	case *kubeapi.Request:
		return x.Verb.String() + " " + cmp.Or(readings.ObjectName(x), x.Type().Names().Plural), x.Verb.String()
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
