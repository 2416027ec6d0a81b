package kube

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

func TestAVersionThatEtcdHasNotReachedIsRefused(t *testing.T) {
	if status := tooNew("8", 7); status == nil || !status.TooLarge || tooNew("7", 7) != nil {
		t.Errorf("a read of version 8 at revision 7 gets %+v", status)
	}
	s, answer := source{stage: checking, watches: true, version: 8}, Answer{}
	answer.Reply.Header.Revision = 7
	got := s.answered(&answer, new(uint64), &Output{})
	if got.events == nil || got.events.list[0].Type != kubeapi.Error || !got.events.list[0].Status.TooLarge {
		t.Errorf("a watch from version 8 at revision 7 gets %+v", got)
	}
}

func TestAListOfACompactedRevisionHasExpired(t *testing.T) {
	var s source
	if f := s.fail(api.ErrCompacted).failure; f.Status == nil || f.Status.Code != 410 {
		t.Errorf("got %+v", f)
	}
}

func TestAPageThatIsOlderThanAskedForIsRefused(t *testing.T) {
	var s Server
	var out Output
	c := &call{req: &kubeapi.Request{From: sim.Client(1), Options: kubeapi.Options{ResourceVersion: "8"}}}
	answer := Answer{Reply: api.Reply{Body: api.RangeReply{}}}
	answer.Reply.Header.Revision = 7
	s.paged(c, &answer, &out)
	for _, send := range out.Sends {
		if r, ok := send.Payload.(*kubeapi.Response); ok && r.Status != nil && r.Status.TooLarge {
			return
		}
	}
	t.Errorf("the server sent %+v", out.Sends)
}

func TestAContinueTokenExcludesAResourceVersion(t *testing.T) {
	for version, refused := range map[string]bool{"": false, "0": false, "7": true, "00": true, "latest": true} {
		var o options
		o.version, _ = parseVersion(version)
		status := o.goOn(kubeapi.Pods.Type(),
			&kubeapi.Options{Continue: writeToken(5, "default/web"), ResourceVersion: version})
		if (status != nil) != refused || refused && status.Code != 400 {
			t.Errorf("version %q: got %+v", version, status)
		}
	}
}

func TestAnOverdueReadBreaksItsStream(t *testing.T) {
	for verb, code := range map[kubeapi.Verb]int{kubeapi.Get: 0, kubeapi.List: 0, kubeapi.Create: 504} {
		c := call{req: &kubeapi.Request{Verb: verb}}
		if got := c.overdue(); got.Code != code || (got.Status.Message == "INTERNAL_ERROR") != (code == 0) {
			t.Errorf("%v: got code %d and %+v", verb, got.Code, got.Status)
		}
	}
}
