package kube

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

// Which reads go to etcd and which to the cache, and how each is answered (cacher/delegator.go, etcd3/store.go).

// get answers one object: as etcd has it now, unless the request says how old it may be.
func (s *Server) get(now sim.Time, c *call, out *Output) {
	version, err := parseVersion(c.req.ResourceVersion)
	if c.req.ResourceVersion == "" || !s.cacheReady(c.req.Type()) {
		s.call(c, stepGot, c.object(), out)
		return
	}
	if err != nil {
		s.refuse(c, strategy.Internal(err.Error()), out)
		return
	}
	s.await(now, c, version, stepCached, out)
}

func rangeOne(key string) api.Range {
	return api.Range{Key: key, RangeOptions: mvcc.RangeOptions{Limit: 1}}
}

// rangeRevision reads a key that is never there: the answer says which revision is the newest.
func rangeRevision(r kubeapi.Type) api.Range {
	return rangeOne(strings.TrimSuffix(r.Prefix(), "/"))
}

// got is the answer of etcd to a get.
func (s *Server) got(c *call, a *Answer, out *Output) {
	o, status := c.read(a)
	if status == nil && c.req.ResourceVersion != "" {
		status = tooNew(c.req.ResourceVersion, a.Reply.Header.Revision)
	}
	s.show(c, o, status, out)
}

func (s *Server) show(c *call, o *kubeapi.Object, status *kubeapi.Status, out *Output) {
	switch {
	case status != nil:
		s.refuse(c, status, out)
	case o == nil:
		s.refuse(c, strategy.About(c.req.Type()).NotFound(c.req.Name), out)
	default:
		if c.req.Sub == subScale {
			o = strategy.ScaleOf(o)
		}
		s.respond(c, kubeapi.Response{Code: 200, Object: o}, out)
	}
}

// read takes the object out of etcd's answer; nil: there is none.
func (c *call) read(a *Answer) (*kubeapi.Object, *kubeapi.Status) {
	return readOne(c.req.Type(), a, c.req.Verb == kubeapi.Update || c.req.Verb == kubeapi.Patch)
}

func readOne(of kubeapi.Type, a *Answer, updates bool) (*kubeapi.Object, *kubeapi.Status) {
	if a.Err != "" {
		return nil, strategy.Internal(a.Err)
	}
	body, _ := a.Reply.Body.(api.RangeReply)
	if len(body.KVs) == 0 {
		return nil, nil
	}
	return decodeOne(of, &body.KVs[0], updates)
}

// tooNew refuses to answer with less than was asked for; nil: it is not less.
func tooNew(wanted string, current int64) *kubeapi.Status {
	version, err := parseVersion(wanted)
	if err != nil {
		return strategy.BadRequest("invalid resource version: " + err.Error())
	}
	if version > current {
		return tooLarge(version, current, 0)
	}
	return nil
}

func tooLarge(version, current int64, retry int) *kubeapi.Status {
	return &kubeapi.Status{Code: 504, Reason: kubeapi.Timeout, RetryAfter: retry, TooLarge: true,
		Message: "Timeout: Too large resource version: " + text.Decimal(version) + ", current: " + text.Decimal(current)}
}

// list answers a list: from the cache, if that holds what is asked for, else from etcd.
func (s *Server) list(now sim.Time, c *call, out *Output) {
	o, status := listOptions(c.req)
	if status != nil {
		s.refuse(c, status, out)
		return
	}
	if c.options = o; c.req.Resource == kubeapi.Events {
		s.turn(c, directUncached, out)
		return
	}
	store := s.storages.of(c.req.Type()).cache
	_, ready := store.Ready()
	_, held := store.At(o.version)
	switch {
	case o.exact && o.single(c.req.Type()):
		s.turn(c, directSingle, out)
	case o.exact && !held && o.version <= store.Version():
		s.turn(c, directTooOld, out)
	case !ready && o.limit > 0 && !o.Filters():
		s.turn(c, directNotReady, out)
	case !ready:
		s.refuse(c, store.Unready(now), out)
	case o.again || !o.given && !o.exact:
		s.call(c, stepCurrent, rangeRevision(c.req.Type()), out)
	default:
		s.await(now, c, o.version, stepListed, out)
	}
}

// turn sends a list to etcd.
func (s *Server) turn(c *call, why string, out *Output) {
	out.event(Direct, c, c.version, why)
	c.page = page{limit: c.limit}
	if c.exact && !c.single(c.req.Type()) || c.req.Match == matchExact {
		c.page.version = c.version
	}
	s.call(c, stepPage, c.next(), out)
}

// page is how far a list from etcd is.
type page struct {
	items   []*kubeapi.Object
	version int64 // of the whole list; 0: that of the first answer
	limit   int64 // of the next request: it grows while a selector leaves most of them out
	last    string
}

const pageMost = 10_000

// next is what reads the next page.
func (c *call) next() api.Range {
	r, o := c.req.Type(), mvcc.RangeOptions{Revision: c.page.version, Limit: c.page.limit}
	if c.single(r) {
		o.Limit = 1
		return api.Range{Key: r.Key(c.Namespace, c.Name), RangeOptions: o}
	}
	prefix := r.Key(c.Namespace, "")
	start := prefix
	switch {
	case c.page.last != "":
		start = c.page.last + "\x00"
	case c.from != place{}:
		start = c.from.key(r)
	}
	return api.Range{Key: start, End: mvcc.PrefixEnd(prefix), RangeOptions: o}
}

// paged takes a page of a list from etcd.
func (s *Server) paged(c *call, a *Answer, out *Output) {
	if a.Err != "" {
		s.unpaged(c, a.Err, out)
		return
	}
	if status := tooNew(c.req.ResourceVersion, a.Reply.Header.Revision); status != nil && c.req.ResourceVersion != "" {
		s.refuse(c, status, out)
		return
	}
	p := &c.page
	if p.version == 0 {
		p.version = a.Reply.Header.Revision
	}
	body, _ := a.Reply.Body.(api.RangeReply)
	more := int64(len(body.KVs)) < body.Count
	for i := range body.KVs {
		if c.limit > 0 && int64(len(p.items)) >= c.limit {
			more = true
			break
		}
		p.last = body.KVs[i].Key
		o, status := decodeListed(c.req.Type(), body.KVs[i:])
		if status != nil {
			s.refuse(c, status, out)
			return
		}
		if c.Matches(o) {
			p.items = append(p.items, o)
		}
	}
	if more && c.limit > 0 && int64(len(p.items)) < c.limit {
		p.limit = min(p.limit*2, pageMost)
		s.call(c, stepPage, c.next(), out)
		return
	}
	list := &kubeapi.ObjectList{Items: p.items, Version: p.version}
	if more {
		list.Continue = writeToken(p.version, strings.TrimPrefix(p.last, c.req.Type().Key(c.Namespace, "")))
		if !c.Filters() {
			list.Remaining = body.Count - c.limit
		}
	}
	s.respond(c, kubeapi.Response{Code: 200, List: list}, out)
}

// Errors of a list whose version etcd has forgotten (etcd3/errors.go).
const (
	listExpired     = "The resourceVersion for the provided list is too old."
	continueExpired = "The provided continue parameter is too old to display a consistent list result. You can start a " +
		"new " +
		"list without the continue parameter, or use the continue token in this response to retrieve the remainder of the " +
		"results. Continuing with the provided token results in an inconsistent list - objects that were created, " +
		"modified, " +
		"or deleted between the time the first chunk was returned and now may show up in the list."
)

func (s *Server) unpaged(c *call, err string, out *Output) {
	switch {
	case err == api.ErrFutureRev:
		s.call(c, stepFuture, rangeRevision(c.req.Type()), out)
		return
	case err != api.ErrCompacted:
		s.refuse(c, strategy.Internal(err), out)
		return
	}
	status := &kubeapi.Status{Code: 410, Reason: kubeapi.Expired, Message: listExpired}
	if c.req.Continue != "" {
		next := c.page.last
		if next == "" {
			next = strings.TrimSuffix(c.from.key(c.req.Type()), "\x00")
		}
		status.Message = continueExpired
		status.Continue = writeToken(-1, strings.TrimPrefix(next, c.req.Type().Key(c.Namespace, "")))
	}
	s.refuse(c, status, out)
}

// current goes on when etcd has answered with its revision: the cache has to reach it.
func (s *Server) current(now sim.Time, c *call, a *Answer, out *Output) {
	if a.Err != "" {
		if c.req.Verb == kubeapi.Watch {
			s.reject(c, internal(a.Err), out)
		} else {
			s.refuse(c, strategy.Internal(a.Err), out)
		}
		return
	}
	next := stepListed
	if c.req.Verb == kubeapi.Watch {
		c.version, next = a.Reply.Header.Revision, stepWatched
		if !c.state {
			s.watched(now, c, out)
			return
		}
	}
	s.await(now, c, a.Reply.Header.Revision, next, out)
}

// listed answers a list from the cache, which is new enough.
func (s *Server) listed(c *call, out *Output) {
	store := s.storages.of(c.req.Type()).cache
	objects, version := store.Objects(), store.Version()
	if c.exact {
		held := false
		if objects, held = store.At(c.version); !held {
			s.turn(c, directTooOld, out)
			return
		}
		version = c.version
	}
	if c.single(c.req.Type()) {
		list := &kubeapi.ObjectList{Version: version}
		if o := objects.Get(c.Namespace, c.Name); o != nil && c.Matches(o) {
			list.Items = append(list.Items, o)
		}
		s.respond(c, kubeapi.Response{Code: 200, List: list}, out)
		return
	}
	s.respond(c, kubeapi.Response{Code: 200, List: c.choose(objects, version, &s.counts)}, out)
}

// choose makes a list of what was there at a version, or of a page of it.
func (c *call) choose(objects kubeapi.Store, version int64, n *Counts) *kubeapi.ObjectList {
	from := c.from
	if from == (place{}) {
		from.namespace = c.Namespace
	}
	all := objects.Len()
	if c.Namespace != "" {
		all = objects.Before(c.Namespace+"0", "") // behind all keys of the namespace
	}
	all -= objects.Before(from.namespace, from.name)
	limit := c.limit
	if c.req.ResourceVersion == "0" {
		limit = 0
	}
	list, seen, more := &kubeapi.ObjectList{Version: version}, 0, false
	// An index has the pods of each node. A list by it has no continue token when only pods of other nodes are left.
	indexed := c.req.Resource == kubeapi.Pods && !c.exact && c.from == place{} && c.ByNode()
	for o := range objects.From(from.namespace, from.name) {
		full := limit > 0 && int64(len(list.Items)) >= limit
		if seen == all || full && (!indexed || c.SameNode(o)) {
			more = seen < all
			break
		}
		if seen++; !full && c.Matches(o) {
			list.Items = append(list.Items, o)
		}
	}
	if more {
		last := list.Items[len(list.Items)-1].Key()
		root := strings.TrimSuffix(c.req.Type().Key(c.Namespace, ""), "/")
		if list.Continue = writeToken(version, strings.TrimPrefix(last, root)); !c.Filters() {
			list.Remaining = int64(all) - limit
		}
	}
	n.listed(all, len(list.Items))
	return list
}
