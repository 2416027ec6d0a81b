package kubeapi

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

// What clients and API servers send each other. All of it is immutable once sent.

// Verb is what a request wants, as Kubernetes calls it.
type Verb uint8

// The verbs.
const (
	Get Verb = iota
	List
	Watch
	Create
	Update
	Patch
	Delete
)

var verbs = [...]string{"get", "list", "watch", "create", "update", "patch", "delete"}

// String returns the verb as audit logs and metrics write it.
func (v Verb) String() string { return verbs[v] }

// VerbOf finds a verb by its name.
func VerbOf(name string) (Verb, bool) {
	i := slices.Index(verbs[:], name)
	return Verb(max(i, 0)), i >= 0
}

// Options are the parameters of a request's URL. What is not set is empty, which often means something else than "0".
type Options struct {
	ResourceVersion   string
	Match             string // resourceVersionMatch: Exact or NotOlderThan
	Limit             int64
	Continue          string
	Labels, Fields    string // selectors, as they are written
	SendInitialEvents string // true or false
	Bookmarks         bool   // allowWatchBookmarks
	Timeout           sim.Time
}

// Request is what a client asks of an API server.
type Request struct {
	ID        uint64 // counts the requests of all clients of the run
	From      sim.Host
	Agent     string // the program that sent it, as in a User-Agent header; empty for informers and loads
	Verb      Verb
	Resource  Resource
	Namespace string // "": all of them
	Name      string
	Sub       string // the subresource: status, scale or binding; "": the object itself
	Options
	Body string // JSON: the object of Create and Update, the patch of Patch
	Patching
	Deletion
	DryRun  string // DryRunAll: a write is validated but not stored
	Clients int    // so many alike ask at the same instant and are answered alike; 0: one
	Window  int    // bytes of a watch that may be on their way unread; 0: 4 MiB, as with Go; below 0: it reads nothing

	Custom *Definition // of CustomResources; the API server goes by its Name alone
}

// DryRunAll is the only valid value of Request.DryRun besides the empty one.
const DryRunAll = "All"

// PatchType says how the patch of a Patch is written.
type PatchType uint8

// The types, with strategic merge patches as the first, since kubectl sends these.
const (
	StrategicPatch PatchType = iota
	MergePatch               // RFC 7386
	JSONPatch                // RFC 6902
	Apply                    // the fields that a manager wants to have: server-side apply
)

// Patching is what a Patch has.
type Patching struct {
	PatchType PatchType
	Manager   string // fieldManager
	Force     bool   // Apply takes fields that another manager has
	Strict    bool   // a field that there is not is an error (fieldValidation): else a warning. Create and Update, too
}

// Deletion is what only a Delete has.
type Deletion struct {
	Preconditions
	Grace       string // gracePeriodSeconds; "": as the object has it
	Propagation string // propagationPolicy: Background, Foreground or Orphan; "": as the resource has it
}

// Preconditions are what an object has to be to be deleted; empty: anything.
type Preconditions struct{ UID, ResourceVersion string }

// ObjectList is what a list answers.
type ObjectList struct {
	Items     []*Object
	Version   int64  // metadata.resourceVersion of the list
	Continue  string // for the rest of it; "": that was all
	Remaining int64  // how many are left, if that is known; else 0
}

// Response is what an API server answers to a request that is no watch, or to a watch that it refuses.
type Response struct {
	ID     uint64
	Code   int     // of HTTP; 0: the stream was reset instead, and Status names the reason
	Status *Status // what went wrong, or what was deleted; nil: Object or List is the answer
	Object *Object
	List   *ObjectList

	Clients  int // so many are answered alike; 0: one
	Warnings []string
}

// EventType is the type of a watch event.
type EventType uint8

// The types.
const (
	Added EventType = iota
	Modified
	Deleted
	Bookmark
	Error
)

var eventTypes = [...]string{"ADDED", "MODIFIED", "DELETED", "BOOKMARK", "ERROR"}

// String returns the type as it stands in the stream.
func (t EventType) String() string { return eventTypes[t] }

// Event is one of a watch.
type Event struct {
	Type       EventType
	Object     *Object // of the first three; Deleted: its last state, with the version of the deletion
	Version    int64   // of a Bookmark
	InitialEnd bool    // of a Bookmark: the initial events were all
	Status     *Status // of an Error
}

// Frame is what goes over the stream of a watch at a time.
type Frame struct {
	ID     uint64 // of the request
	Seq    uint64 // counts the frames of the stream from 1, so that none overtakes another
	Events []Event
	End    bool // the server ends the stream behind them

	Clients int // so many are sent this alike; 0: one
}

// Hangup ends a watch, or a request whose answer nobody waits for any more.
type Hangup struct{ ID uint64 }

// Label is what the request is called in a few characters.
func (r *Request) Label() string { return r.Verb.String() + " " + r.Type().Names().Plural }

// Label is the code, as in "200".
func (r *Response) Label() string { return strconv.Itoa(r.Code) }

// Label is the type of the only event, or how many there are.
func (f *Frame) Label() string {
	switch {
	case len(f.Events) == 1:
		return f.Events[0].Type.String()
	case len(f.Events) == 0:
		return "end"
	}
	return strconv.Itoa(len(f.Events)) + " events"
}

// Label of a hangup.
func (h *Hangup) Label() string { return "hang up" }

// headers is what the headers of a request or a response take, about, with HTTP/2's compression.
const headers = 150

// Bytes of a request are those of its body and its headers.
func (r *Request) Bytes() int {
	return max(r.Clients, 1) * (headers + len(r.Name) + len(r.Continue) + len(r.Body))
}

// Bytes of a response are those of its objects.
func (r *Response) Bytes() int {
	n := headers
	if r.Object != nil {
		n += len(r.Object.Text)
	}
	if r.Status != nil {
		n += headers + len(r.Status.Message)
	}
	if r.List != nil {
		for _, o := range r.List.Items {
			n += len(o.Text)
		}
	}
	return n * max(r.Clients, 1)
}

// Bytes of a frame are those of its events.
func (f *Frame) Bytes() int {
	n := 0
	for i := range f.Events {
		n += f.Events[i].Bytes()
	}
	return n * max(f.Clients, 1)
}

// Bytes of an event are those of its object.
func (e *Event) Bytes() int {
	if e.Object == nil {
		return headers
	}
	return len(`{"type":"MODIFIED","object":}`) + len(e.Object.Text)
}

// Bytes of a hangup: a frame that resets the stream.
func (h *Hangup) Bytes() int { return 13 }

// Fold mixes what a request says into a digest.
func (r *Request) Fold(h uint64) uint64 {
	o := &r.Options
	h = rng.Fold(h, r.ID, uint64(r.From), uint64(r.Verb), uint64(r.Resource), uint64(o.Limit), rng.Bit(o.Bookmarks),
		uint64(o.Timeout), uint64(r.Clients), uint64(r.Window), uint64(r.PatchType), rng.Bit(r.Force), rng.Bit(r.Strict))
	for _, s := range [...]string{r.Namespace, r.Name, r.Sub, o.ResourceVersion, o.Match, o.Continue, o.Labels, o.Fields,
		o.SendInitialEvents, r.Body, r.Manager, r.Preconditions.UID, r.Preconditions.ResourceVersion, r.Grace,
		r.Propagation} {
		h = rng.Fold(h, rng.Name(s))
	}
	if r.Custom != nil {
		h = rng.Fold(h, rng.Name(r.Custom.Name))
	}
	if r.DryRun != "" {
		h = rng.Fold(h, rng.Name(r.DryRun))
	}
	return h
}

// Fold mixes what a response says into a digest.
func (r *Response) Fold(h uint64) uint64 {
	h = r.Object.fold(r.Status.fold(rng.Fold(h, r.ID, uint64(r.Code))))
	if r.List != nil {
		for _, o := range r.List.Items {
			h = o.fold(h)
		}
		h = rng.Fold(h, uint64(r.List.Version), rng.Name(r.List.Continue), uint64(r.List.Remaining))
	}
	return h
}

// Fold mixes what a frame says into a digest.
func (f *Frame) Fold(h uint64) uint64 {
	h = rng.Fold(h, f.ID, f.Seq, rng.Bit(f.End))
	for i := range f.Events {
		e := &f.Events[i]
		h = e.Status.fold(e.Object.fold(rng.Fold(h, uint64(e.Type), uint64(e.Version), rng.Bit(e.InitialEnd))))
	}
	return h
}

// Fold mixes what a hangup says into a digest.
func (h *Hangup) Fold(x uint64) uint64 { return rng.Fold(x, h.ID) }

// fold needs no text: a revision has one content.
func (o *Object) fold(h uint64) uint64 {
	if o == nil {
		return h
	}
	return rng.Fold(h, rng.Name(o.Key()), uint64(o.Version))
}

func (s *Status) fold(h uint64) uint64 {
	if s == nil {
		return h
	}
	return rng.Fold(h, uint64(s.Code), rng.Name(s.Message))
}

// JSON returns an event as it stands in the stream.
func (e *Event) JSON(r Resource) json.Value { return e.JSONOf(r.Type()) }

// JSONOf is JSON for an event of any type.
func (e *Event) JSONOf(r Type) json.Value {
	object := json.Value{}
	switch e.Type {
	case Error:
		object = e.Status.JSON()
	case Bookmark:
		meta := json.Object([]string{"resourceVersion"}, json.String(text.Decimal(e.Version)))
		if e.InitialEnd {
			meta = meta.With(json.String("true"), "annotations", "k8s.io/initial-events-end")
		}
		object = json.Object([]string{"kind", "apiVersion", "metadata"}, json.String(r.Names().Kind),
			json.String(r.APIVersion()), meta)
	default:
		object = e.Object.JSON()
	}
	return json.Object([]string{"type", "object"}, json.String(e.Type.String()), object)
}
