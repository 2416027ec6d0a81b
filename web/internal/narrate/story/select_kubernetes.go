package story

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
)

const (
	kubectl = "kubectl" // as the Agent of a request
	gone    = 410       // the HTTP status for a resourceVersion that is too old
)

// readKubernetes tells what clients and API servers say to each other: the user's request with its response, and
// the first write of each kind that succeeds.
func (s *Story) readKubernetes(r *journal.Record) {
	f, p := &s.focus, r.Packet
	switch x := p.Payload.(type) {
	case *kubeapi.Request:
		if f.isUsers(x) {
			f.asked++
			f.kubeRequests = remember(f.kubeRequests, p)
			s.tell(r, topic{kind: kubeRequested}, 0, x.ID)
		} else if isNotableWrite(x) {
			f.kubeRequests = remember(f.kubeRequests, p)
		}
	case *kubeapi.Response:
		_, request := f.kubeRequest(x)
		switch {
		case x.Code == gone, request != nil && !isControllers(request):
			s.tell(r, topic{kind: kubeAnswered, number: uint64(x.Code)}, p.To, uint64(f.asked))
		case request != nil && x.Code/100 == 2:
			t := topic{kind: kubeWritten, number: uint64(request.Resource), variant: uint8(request.Verb)}
			s.tell(r, t, 0, rng.Name(request.Sub))
		}
	case *kubeapi.Frame:
		if len(x.Events) == 0 || x.Events[0].Type == kubeapi.Bookmark {
			return
		}
		if event := &x.Events[0]; event.Type == kubeapi.Error || x.Clients > 1 {
			s.tell(r, topic{kind: kubeNotified, number: rng.Bit(event.Type == kubeapi.Error)}, p.To, 0)
		}
	}
}

func isControllers(x *kubeapi.Request) bool { return x.Agent != "" && x.Agent != kubectl }

// isNotableWrite leaves out leases, events and the nodes' status, which are written all the time.
func isNotableWrite(x *kubeapi.Request) bool {
	isRoutine := x.Resource == kubeapi.Leases || x.Resource == kubeapi.Events || x.Sub == "status" &&
		x.Resource != kubeapi.Pods
	return isControllers(x) && x.Verb >= kubeapi.Create && !isRoutine
}

// isUsers reports whether a request is one of the first of the user's kubectl or informer.
func (f *focus) isUsers(x *kubeapi.Request) bool {
	if f.chapter == nil {
		return false
	}
	if _, addsInformer := f.chapter.Command.(script.InformerAdd); addsInformer {
		return x.Agent == "" && f.asked == 0
	}
	return x.Agent == kubectl && (f.asked == 0 || f.asked < followedRequests && x.Verb >= kubeapi.Create)
}

// kubeRequest returns the request that a response answers, if it is of interest.
func (f *focus) kubeRequest(response *kubeapi.Response) (*journal.Packet, *kubeapi.Request) {
	for _, p := range f.kubeRequests {
		if request := p.Payload.(*kubeapi.Request); request.ID == response.ID {
			return p, request
		}
	}
	return nil, nil
}
