package real

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	"k8s.io/apimachinery/pkg/apis/meta/internalversion/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/apiserver/pkg/endpoints/handlers/responsewriters"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// Player does with the real storage what a kubetest.Player has done with ours.
type Player struct {
	etcd    *Etcd
	server  *Server
	watches [kubetest.Slots]*listener
	sent    [kubetest.Slots]string
	barrier watch.Interface
	seen    int64 // the version of the last change that it has told
}

// Play begins a conversation.
func Play() (*Player, error) {
	p := &Player{}
	var err error
	if p.etcd, err = NewEtcd(); err != nil {
		return nil, err
	}
	for _, name := range kubetest.Namespaces {
		if err := p.etcd.Put(kubeapi.Namespaces.Key("", name), kubetest.NamespaceText(name)); err != nil {
			return nil, err
		}
	}
	if p.server, err = New(p.etcd.Client); err != nil {
		return nil, err
	}
	p.pass(kubetest.Settled)
	return p, p.follow()
}

// Close ends it.
func (p *Player) Close() {
	for i := range p.watches {
		p.hangup(i)
	}
	p.barrier.Stop()
	p.server.Close()
	p.etcd.Close()
}

// follow begins the watch that tells which writes have reached the cache. Asking the cache would make it ask etcd.
func (p *Player) follow() error {
	w, err := p.server.Registry.Watch(everywhere, &metainternalversion.ListOptions{ResourceVersion: "0",
		SendInitialEvents: new(bool)})
	p.barrier = w
	return err
}

var everywhere = request.WithNamespace(context.Background(), "")

// patience is how long the judge waits for what has to come.
const patience = 5 * time.Second

var errLate = errors.New("the real one does not come to an end")

// await waits until something is so; false: it does not become so.
func await(so func() bool) bool {
	for late := time.Now().Add(patience); !so(); time.Sleep(50 * time.Microsecond) {
		if time.Now().After(late) {
			return false
		}
	}
	return true
}

// Play does a step, and returns what came of it in the same form. Of each watch it reads as many events as ours had.
func (p *Player) Play(ours *kubetest.Step) (kubetest.Step, error) {
	s := kubetest.Step{Op: ours.Op, Slot: ours.Slot}
	p.server.Limit(ours.Cached)
	var err error
	switch o := ours.Op; o.Verb {
	case "hangup":
		p.hangup(s.Slot)
	case "read":
	case "put":
		err = p.etcd.Put("elsewhere", "x")
	case "burst":
		for i := range o.N {
			r := ours.Request
			r.Body = kubetest.BurstBody(i)
			if s.Answer, err = p.do(&r, &kubetest.Step{}); err == nil {
				err = p.reach(ours.Versions[i])
			}
			if err != nil {
				return s, err
			}
		}
	case "pass":
		p.pass(ours.Took)
	case "compact":
		s.Answer = ours.Answer
		if err = p.etcd.Put("compact_rev_key", ours.Answer); err == nil {
			err = p.etcd.Compact(ours.Answer)
		}
		n, _ := strconv.ParseInt(ours.Answer, 10, 64)
		p.server.compacted.Store(n)
	case "relist":
		err = p.relist(ours.Took)
	case "watch":
		p.hangup(s.Slot)
		s.Answer, err = p.watch(ours)
	default:
		s.Answer, err = p.do(&ours.Request, ours)
	}
	if err == nil {
		err = p.reach(ours.Version)
	}
	if err == nil {
		err = p.catchUp(ours.Cached)
	}
	if err != nil {
		return s, err
	}
	p.pass(ours.Rest)
	for i, events := range ours.Events {
		p.read(&s, i, len(events), ours.Over[i])
	}
	return s, nil
}

// listener is a client's watch. One that is slow reads an event only when it may; all others read whatever comes.
type listener struct {
	watch.Interface
	events chan watch.Event
	may    chan bool // nil: always
	reads  bool      // it may, and has not got anything yet
}

func listen(w watch.Interface, slow bool) *listener {
	const most = 100_000 // more than come in a conversation
	l := &listener{Interface: w, events: make(chan watch.Event, most)}
	if slow {
		l.may = make(chan bool, most)
	}
	go func() {
		defer close(l.events)
		for l.may == nil || <-l.may {
			e, ok := <-w.ResultChan()
			if !ok {
				return
			}
			l.events <- e
		}
	}()
	l.read()
	return l
}

// read lets a slow client read one event.
func (l *listener) read() {
	if l.may != nil && !l.reads {
		l.reads = true
		l.may <- true
	}
}

// Stop ends the watch.
func (l *listener) Stop() {
	l.Interface.Stop()
	if l.may != nil {
		close(l.may)
	}
}

func (p *Player) hangup(slot int) {
	if w := p.watches[slot]; w != nil {
		w.Stop()
		p.watches[slot] = nil
	}
}

// reach waits until the cache has handed out the change of a version, to slow watchers too.
func (p *Player) reach(version int64) error {
	late := time.After(patience)
	for p.seen < version {
		select {
		case e, ok := <-p.barrier.ResultChan():
			if !ok {
				return errors.New("the watch of the judge has ended")
			}
			if pod := inside(e.Object); pod != nil {
				p.seen = max(p.seen, versionOf(pod))
			}
		case <-late:
			return fmt.Errorf("%w: version %d", errLate, version)
		}
	}
	if !await(p.server.Idle) {
		return fmt.Errorf("%w: version %d is still being handed out", errLate, version)
	}
	return nil
}

func versionOf(o metav1.Object) int64 {
	n, _ := strconv.ParseInt(o.GetResourceVersion(), 10, 64)
	return n
}

// pass moves the clock, and waits until the server's own loops have done what was due.
func (p *Player) pass(span sim.Time) {
	if span > 0 {
		p.server.Clock.Step(time.Duration(span) * time.Microsecond)
		await(p.server.Clock.settled)
	}
}

// catchUp lets etcd tell the cache how far it is, until that has come as far as ours.
func (p *Player) catchUp(version int64) error {
	if !await(func() bool {
		if p.server.Version() >= version {
			return true
		}
		p.server.AskProgress()
		time.Sleep(time.Millisecond)
		return false
	}) {
		return fmt.Errorf("%w: the cache is at %d, ours at %d", errLate, p.server.Version(), version)
	}
	return nil
}

// during lets a request come to an end, and moves the clock by as much as ours took.
func (p *Player) during(waits int64, done <-chan struct{}, ours *kubetest.Step) error {
	clock := p.server.Clock
	ended := func() bool {
		select {
		case <-done:
			return true
		default:
			return false
		}
	}
	await(func() bool { return ended() || clock.waits.Load() > waits })
	if err := p.catchUp(ours.Cached); err != nil {
		return err
	}

	const vain = 3 * time.Second
	if ours.Took >= sim.Time(vain/time.Microsecond) {
		clock.expireReads(vain, ended)
	}
	if !await(ended) {
		return errLate
	}
	p.pass(ours.Took)
	return nil
}

// relist breaks the watch that fills the cache, and waits until that is filled again.
func (p *Player) relist(took sim.Time) error {
	p.server.Break()
	await(func() bool { return !p.server.Cacher.Ready() })
	await(p.server.Cacher.Ready)
	p.pass(took)
	p.barrier.Stop()
	return p.follow()
}

// do asks the registry, and returns its answer as an API server would give it.
func (p *Player) do(r *kubeapi.Request, ours *kubetest.Step) (string, error) {
	done, waits := make(chan struct{}), p.server.Clock.waits.Load()
	var text string
	go func() {
		defer close(done)
		text = p.answer(r)
	}()
	if err := p.during(waits, done, ours); err != nil {
		return "", err
	}
	return text, nil
}

func (p *Player) answer(r *kubeapi.Request) string {
	ctx := request.WithNamespace(context.Background(), r.Namespace)
	store, all := p.server.Registry, rest.ValidateAllObjectFunc
	code := 200
	var obj runtime.Object
	var err error
	switch r.Verb {
	case kubeapi.Get:
		obj, err = store.Get(ctx, r.Name, &metav1.GetOptions{ResourceVersion: r.ResourceVersion})
	case kubeapi.List:
		var o *metainternalversion.ListOptions
		if o, err = options(r); err == nil {
			obj, err = store.List(ctx, o)
		}
	case kubeapi.Create:
		code = 201
		obj, err = store.Create(ctx, podOf(r), all, &metav1.CreateOptions{})
	case kubeapi.Update:
		pod := podOf(r)
		pod.Name, pod.Namespace = r.Name, r.Namespace
		pod.UID = p.uid(r, pod.UID)
		obj, _, err = store.Update(ctx, r.Name, rest.DefaultUpdatedObjectInfo(pod), all, rest.ValidateAllObjectUpdateFunc,
			false, &metav1.UpdateOptions{})
	case kubeapi.Patch:
		obj, _, err = store.Update(ctx, r.Name, rest.DefaultUpdatedObjectInfo(nil, patch(r.Body)), all,
			rest.ValidateAllObjectUpdateFunc, false, &metav1.UpdateOptions{})
	case kubeapi.Delete:
		obj, _, err = store.Delete(ctx, r.Name, all, p.deletion(r))
	}
	if err != nil {
		return status(responsewriters.ErrorToAPIStatus(err))
	}
	if list, ok := obj.(*corev1.PodList); ok {
		return listText(list)
	}
	return fmt.Sprintf("%d %s", code, text(obj.(*corev1.Pod)))
}

// uid puts the real UID in the place of ours.
func (p *Player) uid(r *kubeapi.Request, ours types.UID) types.UID {
	if ours == "" || ours == "no-such-uid" {
		return ours
	}
	obj, err := p.server.Registry.Get(request.WithNamespace(context.Background(), r.Namespace), r.Name,
		&metav1.GetOptions{})
	if err != nil {
		return ours
	}
	return obj.(*corev1.Pod).UID
}

func (p *Player) deletion(r *kubeapi.Request) *metav1.DeleteOptions {
	o := &metav1.DeleteOptions{Preconditions: &metav1.Preconditions{}}
	if uid := p.uid(r, types.UID(r.Preconditions.UID)); uid != "" {
		o.Preconditions.UID = &uid
	}
	if version := r.Preconditions.ResourceVersion; version != "" {
		o.Preconditions.ResourceVersion = &version
	}
	if n, err := strconv.ParseInt(r.Grace, 10, 64); err == nil {
		o.GracePeriodSeconds = &n
	}
	return o
}

// podOf reads the body of a request. What an API server adds to a pod matters here only as far as it is compared.
func podOf(r *kubeapi.Request) *corev1.Pod {
	pod := &corev1.Pod{}
	if err := json.Unmarshal([]byte(r.Body), pod); err != nil {
		panic(err)
	}
	return pod
}

// patch lays a merge patch over a pod.
func patch(body string) rest.TransformFunc {
	return func(_ context.Context, _, old runtime.Object) (runtime.Object, error) {
		var change struct {
			Metadata struct {
				Labels     map[string]string
				Finalizers *[]string
			}
		}
		if err := json.Unmarshal([]byte(body), &change); err != nil {
			return nil, err
		}
		pod := old.(*corev1.Pod).DeepCopy()
		if pod.Labels == nil {
			pod.Labels = map[string]string{}
		}
		pod.Labels["app"] = change.Metadata.Labels["app"]
		var fields struct{ Metadata map[string]json.RawMessage }
		if err := json.Unmarshal([]byte(body), &fields); err != nil {
			return nil, err
		}
		if _, ok := fields.Metadata["finalizers"]; ok {
			pod.Finalizers = nil
		}
		return pod, nil
	}
}

// options reads the parameters of a list or a watch as the handlers do that stand before the registry
// (endpoints/handlers/get.go).
func options(r *kubeapi.Request) (*metainternalversion.ListOptions, error) {
	o := &metainternalversion.ListOptions{ResourceVersion: r.ResourceVersion, Limit: r.Limit, Continue: r.Continue,
		ResourceVersionMatch: metav1.ResourceVersionMatch(r.Match), AllowWatchBookmarks: r.Bookmarks,
		Watch: r.Verb == kubeapi.Watch}
	if r.SendInitialEvents != "" {
		send := r.SendInitialEvents == "true"
		o.SendInitialEvents = &send
	}
	metainternalversion.SetListOptionsDefaults(o, true)
	if errs := validation.ValidateListOptions(o, true); len(errs) > 0 {
		return nil, apierrors.NewInvalid(schema.GroupKind{Group: metav1.GroupName, Kind: "ListOptions"}, "", errs)
	}
	var err error
	if r.Labels != "" {
		if o.LabelSelector, err = labels.Parse(r.Labels); err != nil {
			return nil, apierrors.NewBadRequest(err.Error())
		}
	}
	if r.Fields != "" {
		if o.FieldSelector, err = fields.ParseSelector(r.Fields); err != nil {
			return nil, apierrors.NewBadRequest(err.Error())
		}
	}
	return o, nil
}

func (p *Player) watch(ours *kubetest.Step) (string, error) {
	r := &ours.Request
	o, err := options(r)
	if err != nil {
		return status(responsewriters.ErrorToAPIStatus(err)), nil
	}
	done, waits := make(chan struct{}), p.server.Clock.waits.Load()
	var w watch.Interface
	go func() {
		defer close(done)
		w, err = p.server.Registry.Watch(request.WithNamespace(context.Background(), r.Namespace), o)
	}()
	if late := p.during(waits, done, ours); late != nil {
		return "", late
	}
	if err != nil {
		return status(responsewriters.ErrorToAPIStatus(err)), nil
	}
	p.watches[ours.Slot], p.sent[ours.Slot] = listen(w, ours.Slow), ""
	// Until it has sent the bookmark behind the state, a watch gets one more at each look: its state is 0 as long.
	if state := reflect.Indirect(reflect.ValueOf(w)).FieldByName("state"); state.IsValid() {
		await(func() bool { return state.Int() != 0 })
	}
	return "", nil
}

// read takes as many events off a watch as ours had, and finds out whether it ends behind them if ours did.
func (p *Player) read(s *kubetest.Step, slot, events int, over bool) {
	w := p.watches[slot]
	if w == nil {
		return
	}
	late := time.After(patience)
	all := over || s.Verb == "read" && s.Slot == slot
	if all {
		w.read()
	}
	for len(s.Events[slot]) < events || over {
		select {
		case e, ok := <-w.events:
			if !ok {
				s.Over[slot], p.watches[slot] = true, nil
				return
			}
			if w.reads = false; all {
				w.read()
			}
			text := event(e)
			if e.Type != watch.Bookmark || text != p.sent[slot] {
				s.Events[slot] = append(s.Events[slot], text)
			}
			if e.Type == watch.Bookmark {
				p.sent[slot] = text
			}
			if len(s.Events[slot]) > events {
				return
			}
		case <-late:
			s.Events[slot] = append(s.Events[slot], "nothing more")
			return
		}
	}
}

// inside returns the pod of an event; nil: it has none. The cache wraps objects that it hands to many watches.
func inside(o runtime.Object) *corev1.Pod {
	if wrapped, ok := o.(runtime.CacheableObject); ok {
		o = wrapped.GetObject()
	}
	pod, _ := o.(*corev1.Pod)
	return pod
}

func event(e watch.Event) string {
	pod := inside(e.Object)
	switch {
	case pod == nil:
		return "ERROR " + status(e.Object.(*metav1.Status))
	case e.Type == watch.Bookmark:
		return kubetest.BookmarkText(pod.ResourceVersion, pod.Annotations[metav1.InitialEventsAnnotationKey] == "true")
	}
	return string(e.Type) + " " + text(pod)
}

func status(s *metav1.Status) string {
	retry := 0
	if s.Details != nil {
		retry = int(s.Details.RetryAfterSeconds)
	}
	return kubetest.StatusText(int(s.Code), string(s.Reason), s.Message, retry, s.Continue)
}

func listText(l *corev1.PodList) string {
	var items []string
	for i := range l.Items {
		items = append(items, text(&l.Items[i]))
	}
	remaining := int64(0)
	if l.RemainingItemCount != nil {
		remaining = *l.RemainingItemCount
	}
	version, _ := strconv.ParseInt(l.ResourceVersion, 10, 64)
	return kubetest.ListText(version, items, l.Continue, remaining)
}

func text(p *corev1.Pod) string {
	grace := int64(-1)
	if p.DeletionGracePeriodSeconds != nil {
		grace = *p.DeletionGracePeriodSeconds
	}
	return kubetest.PodText(p.Namespace, p.Name, versionOf(p), p.Generation, p.Labels["app"], p.Spec.NodeName,
		p.Spec.Containers[0].Image, grace, len(p.Finalizers))
}
