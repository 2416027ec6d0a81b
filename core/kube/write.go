package kube

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

// Subresources.
const (
	subStatus  = "status"
	subScale   = "scale"
	subBinding = "binding"
)

// hasSubresource reports whether the server serves a subresource of a resource.
func hasSubresource(of kubeapi.Type, sub string) bool {
	r := of.Resource
	replicated := r == kubeapi.Deployments || r == kubeapi.ReplicaSets
	switch sub {
	case subStatus:
		return replicated || r == kubeapi.Pods || r == kubeapi.Namespaces || r == kubeapi.Nodes ||
			r == kubeapi.Services || of.Custom != nil && of.Custom.HasStatus
	case subScale:
		return replicated
	case subBinding:
		return r == kubeapi.Pods
	case "finalize":
		return r == kubeapi.Namespaces
	}
	return sub == ""
}

// write is how far an update or a deletion is. Both are a transaction that holds only if the object is still as it was
// when the new one was made of it. The first attempt goes by the cache: if that is stale it costs a read, never a wrong
// answer.
//
// Reference: etcd3/store.go GuaranteedUpdate, conditionalDelete.
type write struct {
	phase   phase
	state   *kubeapi.Object // what the attempt goes by; nil: there is nothing
	current bool            // state comes from etcd
	next    *kubeapi.Object // what it makes of it; nil: it is taken out
	out     strategy.Step   // of a deletion that marks: what follows
	marked  *kubeapi.Object // what it has marked
	only    string          // a deletion holds for this version only

	admitted bool // an update that creates has found its namespace
}

// phase is what a write is at.
type phase uint8

const (
	updating phase = iota
	marking        // a deletion stores that the object is to go
	removing       // it takes the object out
)

// verdict is what an attempt comes to.
type verdict struct {
	status *kubeapi.Status // it is refused
	step   strategy.Step   // marking: something other than to mark is to be done
	other  bool            // step counts
}

// compare makes a transaction that holds while an object has a version; it returns what is there if it does not hold.
func compare(key string, version int64, then api.Call) api.Txn {
	return api.Txn{Compare: []api.Compare{{Target: api.CompareMod, Key: key, Number: version}}, Success: []api.Call{then},
		Failure: []api.Call{api.Range{Key: key}}}
}

// modify begins an update, a patch, or a phase of a deletion.
func (s *Server) modify(now sim.Time, c *call, p phase, out *Output) {
	c.write.phase = p
	if o := s.cached(c.req.Type()).Get(c.req.Namespace, c.req.Name); o != nil && !c.dry() {
		c.write.state, c.write.current = o, false
		s.attempt(now, c, out)
		return
	}
	s.call(c, stepFetched, c.object(), out)
}

// fetched goes on with the object as etcd has it.
func (s *Server) fetched(now sim.Time, c *call, a *Answer, out *Output) {
	o, status := c.read(a)
	if status != nil {
		s.refuse(c, status, out)
		return
	}
	c.write.state, c.write.current = o, true
	s.attempt(now, c, out)
}

// attempt makes the new object of the old one and asks etcd to store it, if the old one is still there.
func (s *Server) attempt(now sim.Time, c *call, out *Output) {
	w := &c.write
	if w.state == nil && (w.phase != updating || !c.makes()) {
		s.missing(now, c, out)
		return
	}
	if w.state == nil && !w.admitted && !c.req.Type().Names().Cluster {
		s.findNamespace(now, c, out)
		return
	}
	v := c.holds()
	if v.status == nil && w.phase != removing {
		w.next, v = c.change(c.target(now, s.seed, s.host))
	}
	key := c.req.Type().Key(c.req.Namespace, c.req.Name)
	same := w.phase != removing && v == (verdict{}) && w.state != nil && w.next.Stored() == w.state.Stored()
	switch {
	case (v != (verdict{}) || same) && !w.current:
		s.call(c, stepFetched, c.object(), out) // it may be the cache's fault
	case v.status != nil:
		s.refuse(c, v.status, out)
	case v.other:
		s.deviate(now, c, v.step, out)
	case same:
		s.stored(now, c, w.state, out)
	case w.phase == removing:
		s.commit(now, c, s.removal(key, w.state), out)
	default:
		version := int64(0)
		if w.state != nil {
			version = w.state.Version
		}
		s.commit(now, c, compare(key, version, api.Put{Key: key, Value: w.next.Stored()}), out)
	}
}

// makes reports whether an update creates what is not there.
func (c *call) makes() bool {
	return c.req.Sub == "" && (c.req.Verb == kubeapi.Update && strategy.ByUpdate(c.req.Resource) ||
		c.req.Verb == kubeapi.Patch && c.req.PatchType == kubeapi.Apply)
}

// missing ends a write whose object is not there. One that was marked only to be removed has been removed by another.
func (s *Server) missing(now sim.Time, c *call, out *Output) {
	if c.write.phase == removing && c.write.marked != nil {
		s.gone(c, c.write.marked, out)
		return
	}
	s.refuse(c, strategy.About(c.req.Type()).NotFound(c.req.Name), out)
}

// holds checks what the request wants the object to be.
func (c *call) holds() verdict {
	w, uid, version := &c.write, c.req.Preconditions.UID, c.req.Preconditions.ResourceVersion
	if w.phase == removing {
		version = w.only
	}
	if c.req.Verb == kubeapi.Update {
		v, _ := json.Parse(c.req.Body) // it was read when the request came
		uid = v.Get("metadata", "uid").Text
	}
	if w.state == nil {
		return verdict{}
	}
	has, why := text.Decimal(w.state.Version), ""
	switch {
	case uid != "" && uid != w.state.UID:
		why = "UID in precondition: " + uid + ", UID in object meta: " + w.state.UID
	case version != "" && version != has:
		why = "ResourceVersion in precondition: " + version + ", ResourceVersion in object meta: " + has
	default:
		return verdict{}
	}
	return verdict{status: strategy.About(c.req.Type()).Conflict(c.req.Type().String(), c.req.Name,
		"StorageError: invalid object, Code: 4, Key: "+w.state.Key()+", ResourceVersion: 0, AdditionalErrorMsg: "+
			"Precondition failed: "+why)}
}

// change makes the new object.
func (c *call) change(t strategy.Target) (*kubeapi.Object, verdict) {
	w := &c.write
	if w.phase == marking {
		next, step, status := strategy.Delete(t, w.state, &c.req.Deletion)
		w.out = step
		if status != nil || step == strategy.Mark || step == strategy.MarkOut {
			return next, verdict{status: status}
		}
		return next, verdict{step: step, other: true}
	}
	v, status := c.wanted()
	if status == nil && c.req.Sub == "" {
		v, status = c.decode(v)
	}
	if status != nil {
		return nil, verdict{status: status}
	}
	var next *kubeapi.Object
	gone := false
	switch {
	case w.state == nil:
		next, status = strategy.Create(t, v)
	case c.req.Sub == subStatus:
		next, status = strategy.Status(t, w.state, v)
	case c.req.Sub == subScale:
		next, status = strategy.Scale(t, w.state, v)
	case c.req.Sub == subBinding:
		next, status = strategy.Bind(t, w.state, v)
	default:
		next, gone, status = strategy.Update(t, w.state, v)
	}
	if status == nil {
		next = c.managed(t, next)
	}
	return next, verdict{status, strategy.Remove, gone}
}

// managed returns the new object with who has set its fields, if the request says who asks.
func (c *call) managed(t strategy.Target, o *kubeapi.Object) *kubeapi.Object {
	by := c.req.Patching
	if c.req.Sub == subScale {
		by.Manager = "kubectl" // which names none there: what its User-Agent begins with counts
	}
	if by.Manager == "" || c.req.Sub != "" && c.req.Sub != subScale {
		return o
	}
	config, _ := json.Parse(c.req.Body) // it was read before
	return strategy.Manage(t, c.write.state, o, config, &by)
}

// wanted returns the object that the request asks for: its body, or what a patch makes of the one that is there.
func (c *call) wanted() (json.Value, *kubeapi.Status) {
	body, err := json.Parse(c.req.Body)
	if err != nil {
		return body, c.malformed(err)
	}
	if c.req.Verb != kubeapi.Patch {
		return body, nil
	}
	if status := checkPatchShape(c.req.PatchType, body); status != nil {
		return body, status
	}
	old := json.Object(nil)
	if o := c.write.state; o != nil {
		if c.req.Sub == subScale {
			o = strategy.ScaleOf(o)
		}
		old = o.JSON()
	}
	switch c.req.PatchType {
	case kubeapi.MergePatch:
		return old.Merge(body), nil
	case kubeapi.JSONPatch:
		v, why := strategy.Operations(old, body)
		if why != "" {
			return v, &kubeapi.Status{Code: 422, Reason: kubeapi.Invalid, Causes: []string{why},
				Message: "the server rejected our request due to an error in our request"}
		}
		return v, nil
	}
	if c.req.PatchType == kubeapi.Apply {
		return strategy.Apply(old, body, &c.req.Patching)
	}
	return strategy.Strategic(old, body), nil
}

// checkPatchShape requires a JSON patch to be a list, and any other patch to be an object.
func checkPatchShape(how kubeapi.PatchType, patch json.Value) *kubeapi.Status {
	switch mismatch := "json: cannot unmarshal " + gojson.KindName(patch) + " into Go value of type "; {
	case how == kubeapi.JSONPatch && patch.Kind != json.IsArray:
		return strategy.BadRequest("error decoding patch: " + mismatch + "[]handlers.jsonPatchOp")
	case how != kubeapi.JSONPatch && patch.Kind != json.IsObject:
		return strategy.BadRequest(mismatch + "map[string]interface {}")
	}
	return nil
}

// malformed is the status of a request whose body is not JSON.
func (c *call) malformed(err error) *kubeapi.Status {
	why := syntaxError(c.req.Body, err)
	switch {
	case c.req.Verb != kubeapi.Patch:
		return strategy.BadRequest("couldn't get version/kind; json parse error: " + why)
	case c.req.PatchType != kubeapi.JSONPatch:
		return strategy.BadRequest("invalid JSON patch")
	}
	return strategy.BadRequest("error decoding patch: " + why)
}

// syntaxError returns Go's wording of the error that core/json found in a text.
func syntaxError(text string, err error) string {
	message, _ := gojson.Check(text)
	return cmp.Or(message, err.Error())
}

// decode reads an object as Kubernetes' types have it.
func (c *call) decode(v json.Value) (json.Value, *kubeapi.Status) {
	kind := c.req.Type().Names().Kind
	if is := v.Get("kind").Text; is != kind && is != "" {
		return v, nil // that is another mistake
	}
	known, unknown, wrong := strategy.DecodeAs(c.req.Type(), v)
	c.warnings = nil
	for _, path := range unknown {
		c.warnings = append(c.warnings, "unknown field "+path)
	}
	if wrong == "" && c.req.Strict && len(unknown) > 0 {
		wrong, c.warnings = "strict decoding error: "+strings.Join(c.warnings, ", "), nil
	}
	switch {
	case wrong == "":
		return known, nil
	case c.req.Verb != kubeapi.Patch:
		return v, strategy.BadRequest(kind + ` in version "` + c.req.Type().Version() + `" cannot be handled as a ` + kind + ": " +
			wrong)
	}
	sent := v.Compact()
	if patch, _ := json.Parse(c.req.Body); c.req.PatchType == kubeapi.StrategicPatch {
		sent = gojson.Print(patch)
	}
	return v, strategy.Invalid(kubeapi.NoResource, "", "", "patch: Invalid value: "+strconv.Quote(sent)+": "+wrong)
}

// written is the outcome of the transaction.
func (s *Server) written(now sim.Time, c *call, a *Answer, out *Output) {
	w := &c.write
	if a.Err != "" {
		s.refuse(c, strategy.Internal(a.Err), out)
		return
	}
	body, _ := a.Reply.Body.(api.TxnReply)
	if !body.Succeeded {
		again := Answer{Reply: api.Reply{Header: a.Reply.Header}}
		if len(body.Replies) > 0 {
			again.Reply.Body = body.Replies[0].Body
		}
		out.event(Repeated, c, a.Reply.Header.Revision, "")
		s.fetched(now, c, &again, out)
		return
	}
	if w.phase == removing {
		o := *w.state
		if o.Version = a.Reply.Header.Revision; c.req.Verb != kubeapi.Delete || c.dry() && w.marked != nil {
			o = *w.marked // who updates is sent what it has asked for
		}
		s.gone(c, &o, out)
		return
	}
	o := *w.next
	o.Version = a.Reply.Header.Revision
	s.stored(now, c, &o, out)
}

// stored answers a write that has stored an object, or goes on with a deletion.
func (s *Server) stored(now sim.Time, c *call, o *kubeapi.Object, out *Output) {
	w := &c.write
	switch {
	case w.phase == marking && w.out == strategy.MarkOut:
		if w.marked = o; c.req.Preconditions.ResourceVersion != "" {
			w.only = text.Decimal(o.Version)
		}
		s.modify(now, c, removing, out)
		return
	case w.phase == marking:
		s.gone(c, o, out)
		return
	case c.req.Sub == subBinding:
		s.respond(c, kubeapi.Response{Code: 201, Status: &kubeapi.Status{Success: true, Code: 201}}, out)
		return
	case c.req.Sub == subScale:
		o = strategy.ScaleOf(o)
	}
	code := 200
	if w.state == nil {
		code = 201
	}
	s.respond(c, kubeapi.Response{Code: code, Object: o}, out)
}

// deviate is when an attempt has found out that not this is to be done.
func (s *Server) deviate(now sim.Time, c *call, step strategy.Step, out *Output) {
	w := &c.write
	if w.phase == updating { // the last that held it back has let go of it
		o := *w.next
		o.Version, w.marked = w.state.Version, &o
		s.modify(now, c, removing, out)
		return
	}
	if step == strategy.Pending {
		s.gone(c, w.state, out)
		return
	}
	w.only = c.req.Preconditions.ResourceVersion
	s.modify(now, c, removing, out)
}

// doomed begins a deletion with what etcd has.
func (s *Server) doomed(now sim.Time, c *call, a *Answer, out *Output) {
	o, status := c.read(a)
	if status == nil && o == nil {
		status = strategy.About(c.req.Type()).NotFound(c.req.Name)
	}
	if status != nil {
		s.refuse(c, status, out)
		return
	}
	c.write.state, c.write.current = o, true
	_, step, status := strategy.Delete(c.target(now, s.seed, s.host), o, &c.req.Deletion)
	switch {
	case status != nil:
		s.refuse(c, status, out)
	case step == strategy.Pending:
		s.gone(c, o, out)
	case step == strategy.Remove:
		c.write.only = c.req.Preconditions.ResourceVersion
		s.modify(now, c, removing, out)
	default:
		s.modify(now, c, marking, out)
	}
}

// gone answers a deletion: with the object, or only with what it was.
func (s *Server) gone(c *call, o *kubeapi.Object, out *Output) {
	if c.req.Verb != kubeapi.Delete || strategy.Returned(c.req.Resource) {
		s.respond(c, kubeapi.Response{Code: 200, Object: o}, out)
		return
	}
	s.respond(c, kubeapi.Response{Code: 200, Status: &kubeapi.Status{Success: true, Code: 200, Resource: c.req.Resource,
		Custom: c.req.Custom, Name: o.Name, UID: o.UID}}, out)
}

func (w *write) fold(h uint64) uint64 {
	h = rng.Fold(h, uint64(w.phase), rng.Bit(w.current), uint64(w.out), rng.Name(w.only))
	for _, o := range [...]*kubeapi.Object{w.state, w.next, w.marked} {
		if o != nil {
			h = rng.Fold(h, uint64(o.Version), rng.Name(o.Text))
		}
	}
	return h
}
