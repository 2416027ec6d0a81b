package kube

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/watch"
)

// source gets from etcd what a cache's reflector asks for: a list is read page by page; a watch that wants the state
// first is such a list, too, and goes on as a watch of etcd from there (etcd3/watcher.go).
type source struct {
	of      kubeapi.Type
	id      uint64 // of the reflector's request; 0: there is none
	watches bool   // it is a watch
	stage   stage
	ask     uint64 // of etcd; 0: there is none
	version int64  // of the state; before that the version that is the least wanted
	limit   int64
	last    string // key
	items   []*kubeapi.Object
}

type stage uint8

const (
	checking stage = iota // whether etcd has come as far as is wanted
	paging
	watching
)

// found is what a source has got for the reflector. The zero found is nothing.
type found struct {
	id      uint64
	list    *kubeapi.ObjectList
	failure *kubeapi.Failure
	events  *batch
}

type batch struct{ list []kubeapi.Event }

func (s *source) got(events ...kubeapi.Event) found { return found{id: s.id, events: &batch{events}} }

// begin carries out a request of the reflector.
func (s *source) begin(r *reflector.Ask, asks *uint64, out *Output) {
	*s = source{of: s.of, id: r.ID, watches: r.Verb == kubeapi.Watch, limit: r.Limit}
	version, _ := parseVersion(r.ResourceVersion) // the reflector writes numbers
	switch {
	case !s.watches:
		if r.Continue != "" {
			from, at, _ := readToken(r.Continue, s.of, "") // the source has written it
			s.version, s.last = at, strings.TrimSuffix(s.of.Key(from.namespace, from.name), "\x00")
		}
		s.page(asks, out)
	case r.SendInitialEvents != "true":
		s.version = version
		s.watch(asks, out)
	case version > 0:
		s.version = version
		s.call(checking, rangeRevision(s.of), asks, out)
	default:
		s.limit = pageMost
		s.page(asks, out)
	}
}

func (s *source) call(next stage, what api.Call, asks *uint64, out *Output) {
	*asks++
	s.ask, s.stage = *asks, next
	out.Asks = append(out.Asks, Ask{ID: s.ask, Resource: s.of.Resource, Call: what})
}

func (s *source) page(asks *uint64, out *Output) {
	prefix := s.of.Prefix()
	start := prefix
	if s.last != "" {
		start = s.last + "\x00"
	}
	s.call(paging, api.Range{Key: start, End: mvcc.PrefixEnd(prefix),
		RangeOptions: mvcc.RangeOptions{Limit: s.limit, Revision: s.version}}, asks, out)
}

func (s *source) watch(asks *uint64, out *Output) {
	*asks++
	s.ask, s.stage = *asks, watching
	prefix := s.of.Prefix()
	out.Asks = append(out.Asks, Ask{ID: s.ask, Resource: s.of.Resource, Watch: &watch.Request{Kind: watch.Create,
		Key: prefix, End: mvcc.PrefixEnd(prefix), Start: s.version + 1, PrevKV: true, ProgressNotify: true}})
}

// stop gives up what is under way.
func (s *source) stop(out *Output) {
	if s.ask != 0 && s.stage == watching {
		out.Asks = append(out.Asks, Ask{Resource: s.of.Resource, Cancel: s.ask})
	}
	s.ask = 0
}

// answered takes the outcome of a call to etcd.
func (s *source) answered(a *Answer, asks *uint64, out *Output) found {
	s.ask = 0
	if a.Err != "" {
		return s.fail(a.Err)
	}
	if s.stage == checking {
		if s.version > a.Reply.Header.Revision {
			return s.got(kubeapi.Event{Type: kubeapi.Error, Status: tooLarge(s.version, a.Reply.Header.Revision, 1)})
		}
		s.version, s.limit = 0, pageMost
		s.page(asks, out)
		return found{}
	}
	if s.version == 0 {
		s.version = a.Reply.Header.Revision
	}
	body, _ := a.Reply.Body.(api.RangeReply)
	for i := range body.KVs {
		o, status := decodeListed(s.of, body.KVs[i:])
		if status != nil {
			return s.fail(status.Message)
		}
		s.items, s.last = append(s.items, o), body.KVs[i].Key
	}
	more := int64(len(body.KVs)) < body.Count
	if !s.watches {
		l := &kubeapi.ObjectList{Items: s.items, Version: s.version}
		if more {
			l.Continue = writeToken(s.version, strings.TrimPrefix(s.last, s.of.Prefix()))
		}
		return found{id: s.id, list: l}
	}
	if more {
		s.page(asks, out)
		return found{}
	}
	events := make([]kubeapi.Event, len(s.items), len(s.items)+1)
	for i, o := range s.items {
		events[i] = kubeapi.Event{Type: kubeapi.Added, Object: o}
	}
	s.items = nil
	s.watch(asks, out)
	return s.got(append(events, kubeapi.Event{Type: kubeapi.Bookmark, Version: s.version, InitialEnd: true})...)
}

// fail reports an error to the reflector: as the answer to a list, in the stream of a watch.
func (s *source) fail(text string) found {
	if !s.watches {
		if text == api.ErrCompacted {
			return found{id: s.id, failure: &kubeapi.Failure{Status: &kubeapi.Status{Code: 410, Reason: kubeapi.Expired,
				Message: continueExpired}}}
		}
		return found{id: s.id, failure: &kubeapi.Failure{Text: text}}
	}
	status := internal("Internal error occurred: " + text)
	if text == api.ErrCompacted {
		status = &kubeapi.Status{Code: 410, Reason: kubeapi.Expired,
			Message: "The resourceVersion for the provided watch is too old."}
	}
	return s.got(kubeapi.Event{Type: kubeapi.Error, Status: status})
}

// watched takes a message of the watch.
func (s *source) watched(m *watch.Message) found {
	switch {
	case m.CompactRevision != 0:
		s.ask = 0
		return s.fail(api.ErrCompacted)
	case m.Canceled:
		s.ask = 0
		return s.fail(m.Reason)
	case m.Created:
		return found{}
	case m.IsProgress():
		return s.got(kubeapi.Event{Type: kubeapi.Bookmark, Version: m.Revision})
	}
	events := make([]kubeapi.Event, 0, len(m.Events))
	for i, change := range m.Events {
		e, why := s.event(change, m.Prev, i)
		if events = append(events, e); why != "" {
			events[i] = kubeapi.Event{Type: kubeapi.Error, Status: internal("Internal error occurred: " + why)}
			break
		}
	}
	return s.got(events...)
}

// event is what a change in etcd is to Kubernetes (etcd3/event.go).
func (s *source) event(change *mvcc.Change, prev []mvcc.KeyValue, i int) (e kubeapi.Event, why string) {
	kv := change.KV
	switch {
	case change.Created():
		e.Type = kubeapi.Added
	case i >= len(prev) || prev[i].Version == 0:
		kind := "PUT"
		if change.Deleted {
			kind = "DELETE"
		}
		return e, `etcd event received with PrevKv=nil (key="` + kv.Key + `", modRevision=` + text.Decimal(kv.ModRevision) +
			", type=" + kind + ")"
	case change.Deleted:
		e.Type, kv.Value = kubeapi.Deleted, prev[i].Value
	default:
		e.Type = kubeapi.Modified
	}
	e.Object, why = decode(s.of, &kv)
	return e, why
}

func (s *source) fold(h uint64) uint64 {
	return rng.Fold(h, s.id, uint64(s.stage), s.ask, uint64(s.version), uint64(len(s.items)), rng.Bit(s.watches))
}
