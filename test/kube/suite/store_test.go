// Package suite runs the tests that Kubernetes has for its watch cache against core/kube.
//
// Reading order: store_test.go, suite_test.go.
package suite

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/client/v3/kubernetes"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/apiserver/pkg/apis/example"
	examplev1 "k8s.io/apiserver/pkg/apis/example/v1"
	"k8s.io/apiserver/pkg/storage"
	storagetesting "k8s.io/apiserver/pkg/storage/testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// store is our API server as the storage that the tests expect. Reads and watches are its own. Writes go to its etcd as
// those of somebody else: the tests write what is no pod for Kubernetes.
type store struct {
	storage.Interface // nil: what the tests of reads do not need
	codec             runtime.Codec
	recorder          *storagetesting.KubernetesRecorder

	mu      sync.Mutex
	cluster *kubetest.Cluster
	last    time.Time // when the cluster's time was last moved
	watches []*listener
}

// listener is a watch of the tests.
type listener struct {
	store  *store
	stream *kubetest.Stream
	events chan watch.Event
	over   bool
}

// root is where the tests have their objects.
const root = "/pods/"

// newStore starts an API server. Its time passes as the tests' does.
func newStore(t *testing.T) *store {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, metav1.SchemeGroupVersion)
	utilruntime.Must(example.AddToScheme(scheme))
	utilruntime.Must(examplev1.AddToScheme(scheme))
	s := &store{codec: serializer.NewCodecFactory(scheme).LegacyCodec(examplev1.SchemeGroupVersion),
		recorder: storagetesting.NewKubernetesRecorder(noClient{}), cluster: kubetest.New(1), last: time.Now()}
	s.cluster.Start()
	done := make(chan struct{})
	t.Cleanup(func() { close(done) })
	go func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(10 * time.Millisecond):
				s.do(func() {})
			}
		}
	}()
	return s
}

// noClient is behind the recorder, which is only told what our server has asked.
type noClient struct{ kubernetes.Interface }

func (noClient) List(context.Context, string, kubernetes.ListOptions) (kubernetes.ListResponse, error) {
	return kubernetes.ListResponse{}, nil
}

// do does something with the cluster, and hands the watches what has come of it.
func (s *store) do(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	s.cluster.Advance(s.cluster.Now + sim.Time(now.Sub(s.last)/time.Microsecond))
	s.last = now
	f()
	for _, l := range s.watches {
		for i := range l.stream.Events {
			l.events <- s.event(&l.stream.Events[i])
		}
		if l.stream.Events = nil; l.stream.Ended && !l.over {
			l.over = true
			close(l.events)
		}
	}
}

func (s *store) Versioner() storage.Versioner { return storage.APIObjectVersioner{} }

// path reads a key of the tests.
func path(key string, recursive bool) (namespace, name string, err error) {
	if key, err = storage.PrepareKey(root, key, recursive); err != nil {
		return "", "", err
	}
	namespace, name, _ = strings.Cut(strings.TrimPrefix(key, root), "/")
	return namespace, strings.TrimSuffix(name, "/"), nil
}

func (s *store) decode(o *kubeapi.Object, into runtime.Object) {
	_, _, err := s.codec.Decode([]byte(o.JSON().Compact()), nil, into)
	utilruntime.Must(err)
}

func (s *store) event(e *kubeapi.Event) watch.Event {
	pod := &example.Pod{}
	switch e.Type {
	case kubeapi.Error:
		return watch.Event{Type: watch.Error, Object: status(e.Status)}
	case kubeapi.Bookmark:
		if pod.ResourceVersion = strconv.FormatInt(e.Version, 10); e.InitialEnd {
			utilruntime.Must(storage.AnnotateInitialEventsEndBookmark(pod))
		}
	default:
		s.decode(e.Object, pod)
	}
	return watch.Event{Type: watch.EventType(e.Type.String()), Object: pod}
}

// ask makes a request of the server. The recorder is told which lists that led to.
func (s *store) ask(ctx context.Context, r kubeapi.Request) (answer *kubeapi.Response) {
	s.do(func() {
		s.cluster.Calls = nil
		answer = s.cluster.Do(r)
		for _, call := range s.cluster.Calls {
			if list, ok := call.(api.Range); ok && list.End != "" {
				prefix := r.Resource.Key(r.Namespace, "")
				o := kubernetes.ListOptions{Limit: list.Limit, Revision: list.Revision}
				if list.Key != prefix {
					o.Continue = list.Key
				}
				_, _ = s.recorder.List(ctx, prefix, o)
			}
		}
	})
	return answer
}

func status(s *kubeapi.Status) *metav1.Status {
	made := &metav1.Status{}
	utilruntime.Must(json.Unmarshal([]byte(s.JSON().Compact()), made))
	return made
}

func failure(s *kubeapi.Status) error { return &apierrors.StatusError{ErrStatus: *status(s)} }

func (s *store) Get(ctx context.Context, key string, o storage.GetOptions, into runtime.Object) error {
	namespace, name, err := path(key, false)
	if err != nil {
		return err
	}
	a := s.ask(ctx, kubeapi.Request{Verb: kubeapi.Get, Resource: kubeapi.Pods, Namespace: namespace, Name: name,
		Options: kubeapi.Options{ResourceVersion: o.ResourceVersion}})
	switch {
	case a.Status == nil:
		s.decode(a.Object, into)
	case a.Status.Reason != kubeapi.NotFound:
		return failure(a.Status)
	case !o.IgnoreNotFound:
		return storage.NewKeyNotFoundError(key, 0)
	}
	return nil
}

// request is the one that a list or a watch makes of an API server.
func request(verb kubeapi.Verb, key string, o *storage.ListOptions) (kubeapi.Request, error) {
	namespace, name, err := path(key, o.Recursive)
	r := kubeapi.Request{Verb: verb, Resource: kubeapi.Pods, Namespace: namespace, Options: kubeapi.Options{
		ResourceVersion: o.ResourceVersion, Match: string(o.ResourceVersionMatch), Limit: o.Predicate.Limit,
		Continue: o.Predicate.Continue, Bookmarks: o.Predicate.AllowWatchBookmarks}}
	if o.Predicate.Label != nil {
		r.Labels = o.Predicate.Label.String()
	}
	if o.Predicate.Field != nil {
		r.Fields = o.Predicate.Field.String()
	}
	if name != "" && !strings.Contains(r.Fields, "metadata.name=") {
		r.Fields = strings.TrimPrefix(r.Fields+",metadata.name="+name, ",")
	}
	if o.SendInitialEvents != nil {
		r.SendInitialEvents, r.Match = strconv.FormatBool(*o.SendInitialEvents), "NotOlderThan"
	}
	return r, err
}

func (s *store) GetList(ctx context.Context, key string, o storage.ListOptions, into runtime.Object) error {
	r, err := request(kubeapi.List, key, &o)
	if err != nil {
		return err
	}
	a := s.ask(ctx, r)
	if a.Status != nil {
		return failure(a.Status)
	}
	pods := into.(*example.PodList)
	pods.Items = make([]example.Pod, len(a.List.Items))
	for i, o := range a.List.Items {
		s.decode(o, &pods.Items[i])
	}
	var remaining *int64
	if a.List.Remaining > 0 {
		remaining = &a.List.Remaining
	}
	token := a.List.Continue
	if token != "" {
		// An API server's lists have no slash at their end, and all that is behind them is in the token.
		from, version, err := storage.DecodeContinue(token, key)
		if err != nil {
			return err
		}
		if token, err = storage.EncodeContinue(from, key, version); err != nil {
			return err
		}
	}
	return s.Versioner().UpdateList(into, uint64(a.List.Version), token, remaining)
}

func (s *store) Watch(ctx context.Context, key string, o storage.ListOptions) (watch.Interface, error) {
	r, err := request(kubeapi.Watch, key, &o)
	if err != nil {
		return nil, err
	}
	if end, ok := ctx.Deadline(); ok {
		r.Timeout = sim.Time(time.Until(end) / time.Microsecond)
	}
	const most = 10_000 // more than come in a test
	l := &listener{store: s, events: make(chan watch.Event, most)}
	s.do(func() {
		l.stream = s.cluster.Watch(r)
		s.watches = append(s.watches, l)
	})
	if refused := l.stream.Refused; refused != nil {
		return nil, failure(refused.Status)
	}
	context.AfterFunc(ctx, l.Stop)
	return l, nil
}

func (l *listener) ResultChan() <-chan watch.Event { return l.events }

func (l *listener) Stop() {
	l.store.do(func() {
		if !l.stream.Ended {
			l.store.cluster.Hangup(l.stream)
		}
	})
}

// state returns what lies in etcd for a key of the tests; nil: nothing does.
func (s *store) state(key string) (at string, there *example.Pod, err error) {
	namespace, name, err := path(key, false)
	if err != nil {
		return "", nil, err
	}
	at = kubeapi.Pods.Key(namespace, name)
	s.do(func() {
		if kv, ok, _ := s.cluster.Store.Get(at, 0); ok {
			o, err := kubeapi.ReadObject(kubeapi.Pods, kv.Value, kv.ModRevision)
			utilruntime.Must(err)
			there = &example.Pod{}
			s.decode(o, there)
		}
	})
	return at, there, nil
}

// write puts an object into etcd, and returns it as it is there.
func (s *store) write(at string, o, into runtime.Object) error {
	o = o.DeepCopyObject()
	if err := s.Versioner().PrepareObjectForStorage(o); err != nil {
		return err
	}
	text, err := runtime.Encode(s.codec, o)
	if err != nil {
		return err
	}
	s.do(func() {
		s.cluster.Put(at, strings.TrimSpace(string(text)))
		written, err := kubeapi.ReadObject(kubeapi.Pods, string(text), s.cluster.Store.Revision())
		utilruntime.Must(err)
		s.decode(written, into)
	})
	return nil
}

func (s *store) Create(_ context.Context, key string, o, into runtime.Object, _ uint64) error {
	if a, err := meta.Accessor(o); err != nil || a.GetResourceVersion() != "" {
		return errors.Join(err, storage.ErrResourceVersionSetOnCreate)
	}
	at, there, err := s.state(key)
	if err != nil {
		return err
	}
	if there != nil {
		return storage.NewKeyExistsError(key, 0)
	}
	return s.write(at, o, into)
}

func (s *store) Delete(_ context.Context, key string, into runtime.Object, _ *storage.Preconditions,
	_ storage.ValidateObjectFunc, _ runtime.Object, _ storage.DeleteOptions) error {
	at, there, err := s.state(key)
	if err != nil {
		return err
	}
	if there == nil {
		return storage.NewKeyNotFoundError(key, 0)
	}
	s.do(func() {
		s.cluster.Delete(at)
		there.ResourceVersion = strconv.FormatInt(s.cluster.Store.Revision(), 10)
		there.DeepCopyInto(into.(*example.Pod))
	})
	return nil
}

func (s *store) GuaranteedUpdate(_ context.Context, key string, into runtime.Object, ignoreNotFound bool,
	_ *storage.Preconditions, update storage.UpdateFunc, _ runtime.Object) error {
	at, there, err := s.state(key)
	if err != nil {
		return err
	}
	if there == nil && !ignoreNotFound {
		return storage.NewKeyNotFoundError(key, 0)
	}
	if there == nil {
		there = &example.Pod{}
	}
	o, _, err := update(there, storage.ResponseMeta{})
	if err != nil {
		return err
	}
	return s.write(at, o, into)
}

func (s *store) GetCurrentResourceVersion(context.Context) (version uint64, err error) {
	s.do(func() { version = uint64(s.cluster.Store.Revision()) })
	return version, nil
}

func (s *store) CompactRevision() (revision int64) {
	s.do(func() { revision = s.cluster.Store.CompactRevision() })
	return revision
}

// advance writes something else into etcd.
func (s *store) advance(context.Context, *testing.T) (revision int64) {
	s.do(func() {
		s.cluster.Put("increaseRV", "ok")
		revision = s.cluster.Store.Revision()
	})
	return revision
}

// compact lets etcd forget its history, as an API server does, and waits until all have heard of it.
func (s *store) compact(_ context.Context, t *testing.T, version string) {
	n, err := strconv.ParseInt(version, 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	s.do(func() {
		s.cluster.Put("compact_rev_key", version)
		if err := s.cluster.Compact(n); err != nil {
			t.Fatal(err)
		}
		s.cluster.Advance(s.cluster.Now + 20*sim.Second)
	})
}

// forget compacts etcd's history before the cache has seen all of it, so that that is filled anew.
func (s *store) forget(ctx context.Context, t *testing.T, version string) {
	s.compact(ctx, t, version)
	s.do(func() {
		s.cluster.Break(kubeapi.Pods)
		s.cluster.Advance(s.cluster.Now + 2*sim.Second)
	})
}
