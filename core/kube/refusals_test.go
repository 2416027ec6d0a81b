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
