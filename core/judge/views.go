package judge

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Learned reports what a program that follows a resource of Kubernetes knows, or has just learned. With an object that
// has no key of its own it is not judged any more, until it is given a state without such.
func (j *Judge) Learned(v *kubeapi.View) {
	switch {
	case v.Over:
		j.Store.Unviewed(v.Program)
	case v.State != nil:
		var list []check.Seen
		for o := range v.State.All() {
			if o.Astray {
				j.Store.Unviewed(v.Program)
				return
			}
			if len(list) == judgedMost {
				break
			}
			list = append(list, seen(o, false))
		}
		key := v.Resource.Key(v.Namespace, "")
		j.report(j.Store.Viewed(v.Program, key, mvcc.PrefixEnd(key), v.Version, list))
	default:
		list := make([]check.Seen, len(v.Events))
		for i := range v.Events {
			if v.Events[i].Object.Astray {
				j.Store.Unviewed(v.Program)
				return
			}
			list[i] = seen(v.Events[i].Object, v.Events[i].Type == kubeapi.Deleted)
		}
		j.report(j.Store.Followed(v.Program, list, v.Version))
	}
}

// judgedMost is how many objects of a state are judged, so that a large one costs little. Of all that follows each
// change is.
const judgedMost = 1 << 12

func seen(o *kubeapi.Object, deleted bool) check.Seen {
	return check.Seen{Key: o.Key(), Value: o.Stored(), Revision: o.Version, Deleted: deleted}
}

// question is a request to an API server whose answer is judged.
type question struct {
	id      uint64
	written int64 // of a list that is to see all writes: the newest revision that any program had received
	writes  bool  // it makes an object, or changes that of revision before
	before  int64
}

// questionsMost is how many are remembered: some are never answered.
const questionsMost = 1 << 10

// Passed reports what has come over the network to an API server, or from one to a client.
func (j *Judge) Passed(p sim.Payload) {
	switch p := p.(type) {
	case *kubeapi.Request:
		if q, ok := j.question(p); ok {
			j.questions = append(j.questions[max(0, len(j.questions)+1-questionsMost):len(j.questions):len(j.questions)], q)
		}
	case *kubeapi.Response:
		if q := j.answered(p.ID); q != nil {
			j.judge(q, p)
		}
	case *kubeapi.Frame:
		for i := range p.Events {
			if e := &p.Events[i]; e.InitialEnd {
				if q := j.answered(p.ID); q != nil {
					j.report(j.Store.Listed(e.Version, q.written))
				}
			}
		}
	}
}

// question returns what is to be remembered of a request; false: nothing.
func (j *Judge) question(r *kubeapi.Request) (q question, ok bool) {
	q.id = r.ID
	switch {
	case r.Sub != "":
		return q, false
	case r.Verb == kubeapi.Create:
		q.writes = true
	case r.Verb == kubeapi.Update:
		body, _ := json.Parse(r.Body)
		q.before, _ = strconv.ParseInt(body.Get("metadata", "resourceVersion").Text, 10, 64)
		q.writes = q.before != 0
	case r.ResourceVersion == "" && r.Continue == "" && (r.Verb == kubeapi.List || r.SendInitialEvents == "true"):
		q.written = j.written
	}
	return q, q.writes || q.written != 0
}

// answered takes the question that an answer is to; nil: it is not judged.
func (j *Judge) answered(id uint64) *question {
	i := slices.IndexFunc(j.questions, func(q question) bool { return q.id == id })
	if i < 0 {
		return nil
	}
	q := j.questions[i]
	j.questions = slices.Concat(j.questions[:i], j.questions[i+1:])
	return &q
}

func (j *Judge) judge(q *question, r *kubeapi.Response) {
	if r.Code == 201 { // an update, too, may have made the object: of a lease that is gone
		q.before = 0
	}
	switch {
	case r.Code >= 300 || r.Code == 0:
	case r.List != nil:
		j.report(j.Store.Listed(r.List.Version, q.written))
	case q.writes && r.Object != nil && r.Object.Version != q.before: // else there was nothing to change
		j.report(j.Store.Updated(r.Object.Key(), q.before, r.Object.Version))
	}
}
