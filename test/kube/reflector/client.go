// Package reflector judges core/reflector: client-go's own reflector and ours get the same answers, and what they ask
// for and when has to be the same to the microsecond. Client-go runs in a bubble of testing/synctest, where its clock
// only moves while everybody waits.
package reflector

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sort"
	"strconv"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	ours "github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/scripted"
)

// client is what client-go's reflector takes for an API server.
type client struct {
	srv       *scripted.Server
	start     time.Time
	done      context.CancelFunc
	listFirst bool
}

// Play connects client-go's reflector to a server until that has no more answers. It is called in a bubble.
func Play(cfg ours.Config, srv *scripted.Server) string {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	c := &client{srv: srv, start: time.Now(), done: cancel, listFirst: cfg.ListFirst}
	store := &store{Store: cache.NewStore(cache.MetaNamespaceKeyFunc), client: c}
	r := cache.NewReflectorWithOptions(c, &corev1.Pod{}, store, cache.ReflectorOptions{Name: "r",
		ResyncPeriod: duration(cfg.Resync), Backoff: &wait.Backoff{Duration: 800 * time.Millisecond, Cap: 30 * time.Second,
			Steps: 38, Factor: 2}})
	if cfg.Pause == 0 {
		r.RunWithContext(ctx)
	} else { // as a cacher does
		r.WatchListPageSize = cfg.PageSize
		r.MaxInternalErrorRetryDuration = duration(cfg.Internal)
		wait.UntilWithContext(ctx, func(ctx context.Context) { _ = r.ListAndWatchWithContext(ctx) }, duration(cfg.Pause))
	}
	var names []string
	for _, o := range store.List() {
		pod := o.(*corev1.Pod)
		names = append(names, pod.Name+"@"+pod.ResourceVersion)
	}
	sort.Strings(names)
	srv.End(names, r.LastSyncResourceVersion())
	return srv.String()
}

func duration(t sim.Time) time.Duration { return time.Duration(t) * time.Microsecond }

func (c *client) now() sim.Time { return sim.Time(time.Since(c.start) / time.Microsecond) }

// store notes when its owner would look at everything again.
type store struct {
	cache.Store
	client *client
}

// Resync is called by the reflector.
func (s *store) Resync() error {
	s.client.srv.Resync(s.client.now())
	return nil
}

// IsWatchListSemanticsUnSupported makes the reflector begin with a list.
func (c *client) IsWatchListSemanticsUnSupported() bool { return c.listFirst }

func (c *client) ask(ctx context.Context, verb kubeapi.Verb, o metav1.ListOptions) (scripted.Answer, error) {
	asked := kubeapi.Options{ResourceVersion: o.ResourceVersion, Match: string(o.ResourceVersionMatch), Limit: o.Limit,
		Continue: o.Continue, Bookmarks: o.AllowWatchBookmarks}
	if o.SendInitialEvents != nil {
		asked.SendInitialEvents = strconv.FormatBool(*o.SendInitialEvents)
	}
	if o.TimeoutSeconds != nil {
		asked.Timeout = sim.Time(*o.TimeoutSeconds) * sim.Second
	}
	if ctx.Err() != nil {
		return scripted.Answer{}, ctx.Err()
	}
	a, ok := c.srv.Ask(c.now(), verb, asked)
	if !ok {
		c.done()
		return a, ctx.Err()
	}
	if a.Fail != "" {
		return a, errorOf(a.Fail)
	}
	return a, nil
}

func errorOf(reason string) error {
	f := scripted.FailureOf(reason)
	switch {
	case f.Refused:
		return &os.SyscallError{Syscall: "connect", Err: syscall.ECONNREFUSED}
	case f.Status == nil:
		return errors.New(f.Text)
	}
	return &apierrors.StatusError{ErrStatus: *status(f.Status)}
}

func status(s *kubeapi.Status) *metav1.Status {
	st := &metav1.Status{Status: metav1.StatusFailure, Code: int32(s.Code), Reason: metav1.StatusReason(s.Reason),
		Message: s.Message}
	if s.TooLarge {
		st.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: metav1.CauseTypeResourceVersionTooLarge}}}
	}
	return st
}

// ListWithContext answers a list.
func (c *client) ListWithContext(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	a, err := c.ask(ctx, kubeapi.List, o)
	if err != nil {
		return nil, err
	}
	list := &corev1.PodList{}
	list.ResourceVersion, list.Continue = fmt.Sprint(a.List.Version), a.List.Continue
	for _, o := range a.List.Items {
		list.Items = append(list.Items, *pod(o))
	}
	return list, nil
}

// List answers a list.
func (c *client) List(o metav1.ListOptions) (runtime.Object, error) {
	return c.ListWithContext(context.Background(), o)
}

func pod(o *kubeapi.Object) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: o.Namespace, Name: o.Name,
		ResourceVersion: strconv.FormatInt(o.Version, 10)}}
}

// WatchWithContext answers a watch.
func (c *client) WatchWithContext(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	a, err := c.ask(ctx, kubeapi.Watch, o)
	if err != nil {
		return nil, err
	}
	return c.send(ctx, a.Steps), nil
}

// Watch answers a watch.
func (c *client) Watch(o metav1.ListOptions) (watch.Interface, error) {
	return c.WatchWithContext(context.Background(), o)
}

// send lets a stream go its way. The reflector stops it when it has enough.
func (c *client) send(ctx context.Context, steps []scripted.Step) watch.Interface {
	events := make(chan watch.Event)
	w := watch.NewProxyWatcher(events)
	go func() {
		defer close(events)
		for _, step := range steps {
			if step.Wait != 0 {
				select {
				case <-time.After(duration(step.Wait)):
				case <-w.StopChan():
					return
				case <-ctx.Done():
					return
				}
				continue
			}
			select {
			case events <- event(&step.Event):
			case <-w.StopChan():
				return
			case <-ctx.Done():
				return
			}
		}
	}()
	return w
}

func event(e *kubeapi.Event) watch.Event {
	out := watch.Event{Type: watch.EventType(e.Type.String())}
	switch e.Type {
	case kubeapi.Error:
		out.Object = status(e.Status)
	case kubeapi.Bookmark:
		mark := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{ResourceVersion: strconv.FormatInt(e.Version, 10)}}
		if e.InitialEnd {
			mark.Annotations = map[string]string{metav1.InitialEventsAnnotationKey: "true"}
		}
		out.Object = mark
	default:
		out.Object = pod(e.Object)
	}
	return out
}
