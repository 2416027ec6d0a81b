package kube

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// create stores a new object, in a namespace that exists (admission plugin NamespaceLifecycle).
func (s *Server) create(now sim.Time, c *call, out *Output) {
	if c.req.Sub == subBinding {
		s.modify(now, c, updating, out)
		return
	}
	s.findNamespace(now, c, out)
}

// findNamespace looks for the namespace of a new object in the cache, and then in etcd.
func (s *Server) findNamespace(now sim.Time, c *call, out *Output) {
	in := s.storages[kubeapi.Namespaces].cache.Objects().Get("", c.req.Namespace)
	if c.req.Type().Names().Cluster || in != nil {
		s.admitted(now, c, in, out)
		return
	}
	s.call(c, stepNamespace, rangeOne(kubeapi.Namespaces.Key("", c.req.Namespace)), out)
}

// admit goes on when etcd has said whether there is the namespace that the cache did not know.
func (s *Server) admit(now sim.Time, c *call, a *Answer, out *Output) {
	in, status := c.read(a)
	switch {
	case status != nil:
		s.refuse(c, status, out)
	case in == nil:
		s.refuse(c, strategy.NotFound(kubeapi.Namespaces, c.req.Namespace), out)
	default:
		s.admitted(now, c, in, out)
	}
}

// admitted goes on with a create, or with an update or a patch that creates, once its namespace is known.
func (s *Server) admitted(now sim.Time, c *call, in *kubeapi.Object, out *Output) {
	switch {
	case c.req.Verb == kubeapi.Create:
		s.put(now, c, in, out)
	case in.Deleting:
		s.refuse(c, terminating(c.req.Type(), c.req.Name, in), out)
	default:
		c.write.admitted = true
		s.attempt(now, c, out)
	}
}

func terminating(of kubeapi.Type, name string, namespace *kubeapi.Object) *kubeapi.Status {
	return strategy.About(of).Forbidden(name,
		"unable to create new content in namespace "+namespace.Name+" because it is being terminated")
}

func (s *Server) put(now sim.Time, c *call, in *kubeapi.Object, out *Output) {
	v, err := json.Parse(c.req.Body)
	if err != nil {
		s.refuse(c, c.malformed(err), out)
		return
	}
	var o *kubeapi.Object
	t := c.target(now, s.seed, s.host)
	v, status := c.decode(v)
	if status == nil {
		o, status = strategy.Create(t, v)
	}
	if in != nil && in.Deleting {
		meta := v.Get("metadata")
		status = terminating(c.req.Type(), cmp.Or(meta.Get("name").Text, meta.Get("generateName").Text), in)
	}
	if version := v.Get("metadata", "resourceVersion").Text; status == nil && version != "" && version != "0" {
		status = strategy.Internal("resourceVersion should not be set on objects to be created")
	}
	if status != nil {
		s.refuse(c, status, out)
		return
	}
	o = c.managed(t, o)
	c.write.next, c.warnings = o, append(c.warnings, strategy.Warnings(o)...)
	if c.dry() {
		s.call(c, stepDryCreate, rangeOne(o.Key()), out)
		return
	}
	txn := compare(o.Key(), 0, api.Put{Key: o.Key(), Value: o.Stored()})
	txn.Failure = nil
	s.transact(now, c, stepCreated, txn, out)
}

// created is the outcome of the transaction. Where there is something already it says whether that is on its way out.
func (s *Server) created(c *call, a *Answer, out *Output) {
	body, _ := a.Reply.Body.(api.TxnReply)
	switch {
	case a.Err != "":
		s.refuse(c, strategy.Internal(a.Err), out)
	case !body.Succeeded:
		s.call(c, stepClash, rangeOne(c.write.next.Key()), out)
	default:
		o := *c.write.next
		o.Version = a.Reply.Header.Revision
		s.respond(c, kubeapi.Response{Code: 201, Object: &o}, out)
	}
}

func (s *Server) clash(c *call, a *Answer, out *Output) {
	status := strategy.About(c.req.Type()).Exists(c.write.next.Name)
	if o, _ := c.read(a); o != nil && o.JSON().Get("metadata", "deletionTimestamp").Text != "" {
		status.Message = "object is being deleted: " + status.Message
	}
	s.refuse(c, status, out)
}

// found creates the namespaces that a cluster has from its beginning (pkg/controlplane/controller/systemnamespaces).
func (s *Server) found(now sim.Time, out *Output) {
	namespaces := s.storages[kubeapi.Namespaces].cache
	if _, ready := namespaces.Ready(); !ready {
		return
	}
	for i, name := range [...]string{"kube-system", "kube-public", "kube-node-lease", "default"} {
		if namespaces.Objects().Get("", name) == nil {
			body := json.Object([]string{"metadata"}, json.Object([]string{"name"}, json.String(name)))
			s.serve(now, &call{began: now, req: &kubeapi.Request{ID: ^uint64(i), Verb: kubeapi.Create,
				Resource: kubeapi.Namespaces, Body: body.Compact()}}, out)
		}
	}
}
