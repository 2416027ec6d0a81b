package kubetest

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Slots is how many watches a conversation has at a time. A new one takes the place of the oldest.
const Slots = 6

// Player holds a conversation with a Cluster, and prints step by step what came of it.
type Player struct {
	*Cluster
	Watches [Slots]*Stream
	begun   int
	token   string
	passed  sim.Time      // when as much time has passed at once as brings bookmarks to all
	sent    [Slots]string // the last bookmark of each watch: how often one is repeated is a matter of chance
}

// Step is what came of an Op.
type Step struct {
	Op
	Request  kubeapi.Request // what was asked, if that was a request
	Slot     int             // of the watch that it is about
	Answer   string
	Versions []int64         // of a burst: that of the newest change behind each write
	Events   [Slots][]string // that each watch has brought since the last step
	Over     [Slots]bool
	Took     sim.Time
	Rest     sim.Time // that has passed behind it
	Version  int64    // of the newest pod that has changed
	Cached   int64    // the version of the cache
}

// String writes the step with all that came of it.
func (s *Step) String() string {
	text := s.Op.String() + "\n"
	if s.Answer != "" {
		text += "  " + s.Answer + "\n"
	}
	for i, events := range s.Events {
		if len(events) > 0 || s.Over[i] {
			if s.Over[i] {
				events = append(events[:len(events):len(events)], "over")
			}
			text += "  " + strconv.Itoa(i) + ": " + strings.Join(events, ", ") + "\n"
		}
	}
	return text
}

// Play begins a conversation: the API server is there, and the namespaces are.
func Play(seed uint64) *Player {
	p := &Player{Cluster: New(seed)}
	for _, name := range Namespaces {
		p.Put(kubeapi.Namespaces.Key("", name), NamespaceText(name))
	}
	p.Start()
	p.Advance(Settled)
	return p
}

// Settled is how long after the API server a conversation begins: etcd has all its watches by then.
const Settled = sim.Second

// Namespaces are those that are there from the beginning.
var Namespaces = []string{"default", "kube-node-lease", "kube-public", "kube-system", "other"}

// NamespaceText is what lies in etcd for a namespace.
func NamespaceText(name string) string { return `{"metadata":{"name":"` + name + `"}}` }

// Play does a step.
func (p *Player) Play(o Op) Step {
	s := Step{Op: o, Slot: o.N % Slots}
	began := p.Now
	before := p.Store.Revision()
	switch o.Verb {
	case "hangup":
		if w := p.Watches[s.Slot]; w != nil && !w.Ended {
			p.Hangup(w)
			p.Watches[s.Slot] = nil
		}
	case "read":
		if w := p.Watches[s.Slot]; w != nil {
			p.Read(w)
		}
	case "put":
		p.Put("elsewhere", "x")
	case "burst":
		for i := range o.N {
			s.Request = p.request(&o)
			s.Request.Verb, s.Request.Body = kubeapi.Patch, BurstBody(i)
			s.Answer = p.response(p.Do(s.Request))
			s.Versions = append(s.Versions, p.changed(before))
			p.unblock()
		}
	case "pass":
		p.Leap(p.Now + sim.Time(o.N)*sim.Second)
	case "compact":
		s.Answer = p.compact(o.Version)
	case "relist":
		p.relist()
	case "watch":
		s.Slot, s.Request = p.begun%Slots, p.request(&o)
		if w := p.Watches[s.Slot]; w != nil && !w.Ended {
			p.Hangup(w)
		}
		p.begun++
		p.Watches[s.Slot], p.sent[s.Slot] = p.Watch(s.Request), ""
		s.Answer = p.begins(s.Slot)
	default:
		s.Request = p.request(&o)
		s.Answer = p.response(p.Do(s.Request))
	}
	p.unblock()
	s.Took, s.Cached = p.Now-began, p.Server.Cache(kubeapi.Pods).Version()
	s.Rest = p.rest(&o)
	for i, w := range p.Watches {
		if w != nil {
			s.Events[i], s.Over[i] = p.news(i, w), w.Ended
		}
		if s.Over[i] {
			p.Watches[i] = nil
		}
	}
	s.Version = p.changed(before)
	return s
}

// rest lets so much time pass now and then that all watches get a bookmark. When exactly one comes is left to chance,
// so that none may be due in between.
func (p *Player) rest(o *Op) sim.Time {
	const all, soon = 65 * sim.Second, 3 * sim.Second
	switch {
	case o.Verb == "pass":
		p.passed = p.Now
	case p.Now-p.passed > 35*sim.Second, o.Verb == "compact": // of that the caches hear within 15 s
		p.Leap(p.Now + all)
		p.passed = p.Now
		return all
	case o.Verb == "watch" && o.Marks: // one that gets the state first is due at once
		p.Leap(p.Now + soon)
		return soon
	}
	return 0
}

// BurstBody is the patch of one write of many.
func BurstBody(i int) string {
	return `{"metadata":{"labels":{"app":"` + []string{"a", "b"}[i%2] + `"}}}`
}

// changed returns the version of the last change of a pod since a revision; 0: there was none.
func (p *Player) changed(since int64) int64 {
	last := int64(0)
	for c := range p.Store.Changes(since + 1) {
		if strings.HasPrefix(c.KV.Key, kubeapi.Pods.Prefix()) {
			last = c.Revision.Main
		}
	}
	return last
}

// unblock lets the time pass that the server waits for slow watches.
func (p *Player) unblock() {
	for {
		until := sim.Time(0)
		for _, w := range p.Server.Cache(kubeapi.Pods).Watchers() {
			if w.Blocked {
				until, _ = p.Server.Cache(kubeapi.Pods).Next()
			}
		}
		if until == 0 {
			return
		}
		p.Advance(until)
	}
}

// begins waits until a watch is there, or has been refused.
func (p *Player) begins(slot int) string {
	w := p.Watches[slot]
	for w.Refused == nil && !w.Ended && !p.Server.Watches(w.Request.ID) {
		at, _ := p.Next()
		p.Advance(at)
		w.Refused = p.answers[w.Request.ID]
	}
	if w.Refused == nil {
		return ""
	}
	p.Watches[slot] = nil
	return p.response(w.Refused)
}

func (p *Player) compact(version string) string {
	n := max(p.version(version, nil), p.Store.CompactRevision()+1, 2)
	p.Put("compact_rev_key", strconv.FormatInt(n, 10))
	if err := p.Compact(n); err != nil {
		return err.Error()
	}
	return strconv.FormatInt(n, 10)
}

// version resolves what is relative to etcd's revision.
func (p *Player) version(text string, o *kubeapi.Object) int64 {
	delta, _ := strconv.ParseInt(strings.TrimPrefix(text, "now"), 10, 64)
	if text == "own" && o != nil {
		return o.Version
	}
	return max(p.Store.Revision()+delta, 1)
}

var verbs = map[string]kubeapi.Verb{"create": kubeapi.Create, "update": kubeapi.Update, "patch": kubeapi.Patch,
	"delete": kubeapi.Delete, "get": kubeapi.Get, "list": kubeapi.List, "watch": kubeapi.Watch}

func (p *Player) request(o *Op) kubeapi.Request {
	r := kubeapi.Request{Verb: verbs[o.Verb], Resource: kubeapi.Pods, Namespace: o.Namespace, Name: o.Name}
	var there *kubeapi.Object
	if o.Name != "" && o.Namespace != "" {
		if kv, ok, _ := p.Store.Get(r.Resource.Key(o.Namespace, o.Name), 0); ok {
			there, _ = kubeapi.ReadObject(r.Resource, kv.Value, kv.ModRevision)
		}
	}
	version := o.Version
	if version != "" && version != "0" && version != "x" {
		version = strconv.FormatInt(p.version(version, there), 10)
	}
	uid := map[string]string{"wrong": "no-such-uid"}[o.UID]
	if o.UID == "right" && there != nil {
		uid = there.UID
	}
	switch r.Verb {
	case kubeapi.Create:
		r.Name, r.Body = "", Body(o, "", "")
	case kubeapi.Update:
		if there != nil {
			o.Node = there.Node // it cannot be changed
		}
		r.Body = Body(o, version, uid)
	case kubeapi.Patch:
		r.Body = PatchBody(o)
	case kubeapi.Delete:
		r.Preconditions, r.Grace = kubeapi.Preconditions{UID: uid, ResourceVersion: version}, o.Grace
	default:
		p.parameters(&r, o, version)
	}
	return r
}

func (p *Player) parameters(r *kubeapi.Request, o *Op, version string) {
	r.Options = kubeapi.Options{ResourceVersion: version, Match: o.Match, Limit: int64(o.Limit), Bookmarks: o.Marks,
		SendInitialEvents: o.Initial, Timeout: 10_000 * sim.Hour}
	is := "="
	if o.Not {
		is = "!="
	}
	if r.Verb != kubeapi.Get && o.App != "" {
		r.Labels = "app" + is + o.App
	}
	if o.Node != "" {
		r.Fields = "spec.nodeName" + is + o.Node
	}
	if r.Verb != kubeapi.Get && o.Name != "" {
		r.Name, r.Fields = "", r.Fields+",metadata.name="+o.Name
	}
	if o.Wide && o.Namespace != "" {
		r.Namespace, r.Fields = "", r.Fields+",metadata.namespace="+o.Namespace
	}
	r.Fields = strings.TrimPrefix(r.Fields, ",")
	if o.Goes {
		r.Continue = p.token
	}
	if o.Slow {
		r.Window = 1
	}
}

// Body writes a pod.
func Body(o *Op, version, uid string) string {
	meta := json.Object([]string{"name"}, json.String(o.Name))
	if o.App != "" {
		meta = meta.With(json.String(o.App), "labels", "app")
	}
	if o.Finalizer {
		meta = meta.With(json.Array(json.String("example.com/hold")), "finalizers")
	}
	if version != "" {
		meta = meta.With(json.String(version), "resourceVersion")
	}
	if uid != "" {
		meta = meta.With(json.String(uid), "uid")
	}
	container := json.Object([]string{"name", "image"}, json.String("c"), json.String("i:"+strconv.Itoa(o.Image)))
	spec := json.Object([]string{"containers"}, json.Array(container))
	if o.Node != "" {
		spec = spec.With(json.String(o.Node), "nodeName")
	}
	return json.Object([]string{"metadata", "spec"}, meta, spec).Compact()
}

// PatchBody sets a label, and takes away what holds a pod back.
func PatchBody(o *Op) string {
	v := json.Object(nil).With(json.String(o.App), "metadata", "labels", "app")
	if o.Finalizer {
		v = v.With(json.Value{}, "metadata", "finalizers")
	}
	return v.Compact()
}

func (p *Player) response(r *kubeapi.Response) string {
	switch {
	case r == nil:
		return "no answer"
	case r.Status != nil:
		if r.Status.Continue != "" {
			p.token = r.Status.Continue
		}
		return StatusText(r.Code, string(r.Status.Reason), r.Status.Message, r.Status.RetryAfter, r.Status.Continue)
	case r.Object != nil:
		return fmt.Sprintf("%d %s", r.Code, Text(r.Object))
	}
	if r.List.Continue != "" {
		p.token = r.List.Continue
	}
	var items []string
	for _, o := range r.List.Items {
		items = append(items, Text(o))
	}
	return ListText(r.List.Version, items, r.List.Continue, r.List.Remaining)
}

// ListText writes a list.
func ListText(version int64, items []string, token string, remaining int64) string {
	text := fmt.Sprintf("list@%d [%s]", version, strings.Join(items, ", "))
	if token != "" {
		text += fmt.Sprintf(" continue=%s remaining=%d", token, remaining)
	}
	return text
}

var uids = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// StatusText writes a status. UIDs are left out.
func StatusText(code int, reason, message string, retry int, token string) string {
	text := fmt.Sprintf("%d %s %q", code, reason, uids.ReplaceAllString(message, "UID"))
	if retry != 0 {
		text += fmt.Sprintf(" retry=%d", retry)
	}
	if token != "" {
		text += " continue=" + token
	}
	return text
}

// Text writes a pod: what of it can change.
func Text(o *kubeapi.Object) string {
	v := o.JSON()
	meta := v.Get("metadata")
	app, grace := meta.Get("labels", "app").Text, int64(-1)
	if n, ok := meta.Get("deletionGracePeriodSeconds").Number(); ok {
		grace = n
	}
	generation, _ := meta.Get("generation").Number()
	image := ""
	if list := v.Get("spec", "containers").List; len(list) > 0 {
		image = list[0].Get("image").Text
	}
	return PodText(o.Namespace, o.Name, o.Version, generation, app, o.Node, image, grace, len(meta.Get("finalizers").List))
}

// PodText writes what Text does.
func PodText(namespace, name string, version, generation int64, app, node, image string, grace int64,
	holds int) string {
	text := fmt.Sprintf("%s/%s@%d g%d %s", namespace, name, version, generation, image)
	if app != "" {
		text += " app=" + app
	}
	if node != "" {
		text += " on " + node
	}
	if grace >= 0 {
		text += fmt.Sprintf(" ends in %ds", grace)
	}
	if holds > 0 {
		text += " held"
	}
	return text
}

// news takes away what a watch has brought.
func (p *Player) news(slot int, w *Stream) []string {
	var all []string
	for i := range w.Events {
		e := &w.Events[i]
		text := EventText(e)
		if e.Type != kubeapi.Bookmark || text != p.sent[slot] {
			all = append(all, text)
		}
		if e.Type == kubeapi.Bookmark {
			p.sent[slot] = text
		}
	}
	w.Events = nil
	return all
}

// EventText writes an event.
func EventText(e *kubeapi.Event) string {
	switch e.Type {
	case kubeapi.Bookmark:
		return BookmarkText(strconv.FormatInt(e.Version, 10), e.InitialEnd)
	case kubeapi.Error:
		return "ERROR " + StatusText(e.Status.Code, string(e.Status.Reason), e.Status.Message, e.Status.RetryAfter, "")
	}
	return e.Type.String() + " " + Text(e.Object)
}

// BookmarkText writes a bookmark.
func BookmarkText(version string, end bool) string {
	if end {
		return "BOOKMARK " + version + " behind the state"
	}
	return "BOOKMARK " + version
}

// relist breaks the watch on etcd, as a compaction does that was faster than it.
func (p *Player) relist() {
	p.Break(kubeapi.Pods)
	p.Advance(p.Now + 2*sim.Second)
}
