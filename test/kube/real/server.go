package real

import (
	"context"
	"errors"
	"math"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/client/v3/kubernetes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/apiserver/pkg/registry/generic"
	"k8s.io/apiserver/pkg/registry/generic/registry"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/cacher"
	"k8s.io/apiserver/pkg/storage/etcd3"
	"k8s.io/apiserver/pkg/storage/feature"
	"k8s.io/apiserver/pkg/storage/names"
	"k8s.io/apiserver/pkg/storage/storagebackend"
	"k8s.io/apiserver/pkg/storage/storagebackend/factory"
	"k8s.io/apiserver/pkg/storage/value/encrypt/identity"
	"k8s.io/client-go/tools/cache"
	utils "k8s.io/utils/clock"
	"k8s.io/utils/clock/testing"
)

// Server is one API server's storage of pods.
type Server struct {
	Registry *registry.Store
	Cacher   *cacher.Cacher
	Clock    *clock

	feed      *breakable
	compacted atomic.Int64
	close     []func()
}

// clock is one that the judge moves. It counts the waits that have begun: reads wait for the cache with After.
type clock struct {
	*testing.FakeClock
	waits atomic.Int64
	mu    sync.Mutex
	loops []*loop

	// Reads time out by a clock of their own. It may have to move several times, which must not affect bookmarks.
	reads   *testing.FakeClock
	overdue atomic.Int64 // a time.Duration that Since adds
}

// Since tells a read how long it has waited.
func (c *clock) Since(t time.Time) time.Duration {
	return c.FakeClock.Since(t) + time.Duration(c.overdue.Load())
}

// expireReads makes reads time out until done returns true.
func (c *clock) expireReads(timeout time.Duration, done func() bool) {
	c.overdue.Store(int64(timeout))
	defer c.overdue.Store(0)
	await(func() bool {
		c.reads.Step(timeout)
		return done()
	})
}

// After begins a wait.
func (c *clock) After(d time.Duration) <-chan time.Time {
	done := c.reads.After(d)
	c.waits.Add(1)
	return done
}

// loop is the timer of one of the server's own loops.
type loop struct {
	utils.Timer
	clock *clock
	due   atomic.Int64
}

// NewTimer starts a timer. The one for asking etcd how far it is has a shorter period, and stands still while nobody
// waits.
func (c *clock) NewTimer(d time.Duration) utils.Timer {
	l := &loop{Timer: c.FakeClock.NewTimer(d), clock: c}
	l.due.Store(c.Now().Add(d).UnixNano())
	if d >= time.Second {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.loops = append(c.loops, l)
	}
	return l
}

// Reset starts the timer again: its loop has done what was due.
func (l *loop) Reset(d time.Duration) bool {
	active := l.Timer.Reset(d)
	l.due.Store(l.clock.Now().Add(d).UnixNano())
	return active
}

// settled reports whether all loops wait for the clock again.
func (c *clock) settled() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.Now().UnixNano()
	return !slices.ContainsFunc(c.loops, func(l *loop) bool { return l.due.Load() <= now })
}

// CompactRevision is what the server believes to have been compacted.
func (s *Server) CompactRevision() int64 { return s.compacted.Load() }

// Version returns up to which version the cache has received everything: it says so with what it does not find.
func (s *Server) Version() int64 {
	var missing *storage.StorageError
	err := s.Cacher.Get(context.Background(), "/pods/none", storage.GetOptions{ResourceVersion: "0"}, &corev1.Pod{})
	if !errors.As(err, &missing) {
		return 0
	}
	return missing.ResourceVersion
}

// Idle reports whether the cache is done with the event that it has handed to the first watchers. It may still wait for
// slow ones, or end them.
func (s *Server) Idle() bool {
	s.Cacher.RLock()
	defer s.Cacher.RUnlock()
	return !reflect.ValueOf(s.Cacher).Elem().FieldByName("dispatching").Bool()
}

// Limit says how far etcd's progress may bring the cache. The cache asks for progress while somebody waits for it, and
// once more if its timer is faster than the end of that; the answer may then come at any time.
func (s *Server) Limit(version int64) { s.feed.most.Store(version) }

// AskProgress asks etcd how far it is, as the cache does every 100 ms by the judge's clock. Etcd does not answer for a
// watch that is new.
func (s *Server) AskProgress() {
	s.feed.mu.Lock()
	defer s.feed.mu.Unlock()
	_ = s.feed.RequestWatchProgress(s.feed.last.ctx)
}

// breakable is the store below the cache, whose watches the judge can break.
type breakable struct {
	storage.Interface
	most atomic.Int64 // see Limit
	mu   sync.Mutex
	last *proxy
}

// proxy is a watch with an end of its own.
type proxy struct {
	watch.Interface
	ctx    context.Context
	events chan watch.Event
	most   *atomic.Int64
	broken chan struct{}
	once   sync.Once
}

func (p *proxy) ResultChan() <-chan watch.Event { return p.events }

func (b *breakable) Watch(ctx context.Context, key string, o storage.ListOptions) (watch.Interface, error) {
	w, err := b.Interface.Watch(ctx, key, o)
	if err != nil {
		return nil, err
	}
	p := &proxy{Interface: w, ctx: ctx, events: make(chan watch.Event), most: &b.most, broken: make(chan struct{})}
	go p.run()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.last = p
	return p, nil
}

func (p *proxy) run() {
	defer close(p.events)
	for {
		select {
		case e, ok := <-p.Interface.ResultChan():
			if !ok {
				return
			}
			if e.Type != watch.Bookmark || versionOf(e.Object.(metav1.Object)) <= p.most.Load() {
				p.events <- e
			}
		case <-p.broken:
			p.events <- watch.Event{Type: watch.Error, Object: &metav1.Status{Status: metav1.StatusFailure, Code: 410,
				Reason: metav1.StatusReasonExpired, Message: "The resourceVersion for the provided watch is too old."}}
			p.Interface.Stop()
			return
		}
	}
}

// Break ends the watch that fills the cache, as a compaction does that was faster than it.
func (s *Server) Break() {
	s.feed.mu.Lock()
	defer s.feed.mu.Unlock()
	s.feed.last.once.Do(func() { close(s.feed.last.broken) })
}

// Feed hands the cache an event as if etcd had sent it.
func (s *Server) Feed(e watch.Event) {
	s.feed.mu.Lock()
	defer s.feed.mu.Unlock()
	s.feed.last.events <- e
}

// New makes the storage of pods over an etcd.
func New(client *kubernetes.Client) (*Server, error) {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, metav1.SchemeGroupVersion)
	if err := corev1.AddToScheme(scheme); err != nil {
		return nil, err
	}
	codecs := serializer.NewCodecFactory(scheme)
	info, _ := runtime.SerializerInfoForMediaType(codecs.SupportedMediaTypes(), runtime.ContentTypeJSON)
	version := schema.GroupVersions{corev1.SchemeGroupVersion}
	codec := codecs.CodecForVersions(info.Serializer, info.Serializer, version, version)
	start := time.Unix(1_767_225_600, 0)
	s := &Server{Clock: &clock{FakeClock: testing.NewFakeClock(start), reads: testing.NewFakeClock(start)}}
	rules := pods{scheme, names.SimpleNameGenerator}
	resource := schema.GroupResource{Resource: "pods"}
	s.Registry = &registry.Store{
		NewFunc:                  func() runtime.Object { return &corev1.Pod{} },
		NewListFunc:              func() runtime.Object { return &corev1.PodList{} },
		DefaultQualifiedResource: resource, SingularQualifiedResource: schema.GroupResource{Resource: "pod"},
		CreateStrategy: rules, UpdateStrategy: rules, DeleteStrategy: rules, ReturnDeletedObject: true,
		TableConvertor: rest.NewDefaultTableConvertor(resource),
		PredicateFunc: func(label labels.Selector, field fields.Selector) storage.SelectionPredicate {
			return storage.SelectionPredicate{Label: label, Field: field, GetAttrs: attributes,
				IndexFields: []string{"spec.nodeName"}}
		},
	}
	options := &generic.StoreOptions{
		RESTOptions: generic.RESTOptions{ResourcePrefix: "pods", EnableGarbageCollection: true, Decorator: s.decorate(client),
			StorageConfig: &storagebackend.ConfigForResource{GroupResource: resource,
				Config: storagebackend.Config{Codec: codec}}},
		AttrFunc:    attributes,
		TriggerFunc: storage.IndexerFuncs{"spec.nodeName": nodeOf},
		Indexers: &cache.Indexers{storage.FieldIndex("spec.nodeName"): func(obj any) ([]string, error) {
			return []string{nodeOf(obj.(runtime.Object))}, nil
		}},
	}
	if err := s.Registry.CompleteWithOptions(options); err != nil {
		return nil, err
	}
	for !feature.DefaultFeatureSupportChecker.Supports(storage.RequestWatchProgress) { // it asks etcd for its version
		time.Sleep(time.Millisecond)
	}
	return s, s.Cacher.Wait(context.Background())
}

// decorate puts the watch cache over the store, as k8s.io/apiserver's own StorageWithCacher does, with the judge's
// clock.
func (s *Server) decorate(client *kubernetes.Client) generic.StorageDecorator {
	return func(config *storagebackend.ConfigForResource, prefix string, keyOf func(runtime.Object) (string, error),
		newObject, newList func() runtime.Object, attributes storage.AttrFunc, triggers storage.IndexerFuncs,
		indexers *cache.Indexers) (storage.Interface, factory.DestroyFunc, error) {
		v := storage.APIObjectVersioner{}
		store, err := etcd3.New(client, s, config.Codec, newObject, newList, "/registry", prefix, config.GroupResource,
			identity.NewEncryptCheckTransformer(), etcd3.NewDefaultLeaseManagerConfig(), etcd3.NewDefaultDecoder(config.Codec,
				v), v)
		if err != nil {
			return nil, nil, err
		}
		s.feed = &breakable{Interface: store}
		s.Limit(math.MaxInt64)
		s.Cacher, err = cacher.NewCacherFromConfig(cacher.Config{Storage: s.feed, Versioner: v,
			GroupResource: config.GroupResource, EventsHistoryWindow: cacher.DefaultEventFreshDuration, ResourcePrefix: prefix,
			KeyFunc: keyOf, GetAttrsFunc: attributes, NewFunc: newObject, NewListFunc: newList, Codec: config.Codec,
			IndexerFuncs: triggers, Indexers: indexers, Clock: s.Clock})
		if err != nil {
			return nil, nil, err
		}
		d := cacher.NewCacheDelegator(s.Cacher, store)
		s.close = []func(){d.Stop, s.Cacher.Stop, store.Close}
		return d, func() {}, nil
	}
}

// Close ends the server.
func (s *Server) Close() {
	for _, f := range s.close {
		f()
	}
}
