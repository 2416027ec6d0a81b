package kubernetes

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Trace is the way of the latest kubectl command that wrote something, and what the controllers did about it.
type Trace struct {
	Command   string
	Steps     []Step
	Key       string // that it wrote
	Revision  int64
	Overdue   bool // there was no answer within answerExpected
	Uncertain bool // the request failed after the API server had sent the write to etcd
	Change    topic.Change
	Entry     uint64        // of the write in the Raft log
	Passed    [stages]int64 // µs since the command was given, up to InStore; 0: not yet

	fullKey string
}

// answerExpected is far longer than a write takes in a working cluster.
const answerExpected = 10 * sim.Second

// Step is one stage of a Trace.
type Step struct {
	Kind   StepKind
	At     int64 // µs since the command was given
	Record uint64
	Detail string
	Count  int
	Failed bool
	// Unconfirmed means that writes to further pods have no outcome. The picture shows those that etcd has stored.
	Unconfirmed bool
}

// StepKind says what happened in a Step.
type StepKind uint8

// The kinds of step.
const (
	Asked StepKind = iota
	Stored
	Committed
	Answered
	Notified
	Reconciled // the controller manager changed ReplicaSets or pods
	Scheduled
	Started
)

const (
	tracedFor    = 10 * sim.Minute
	commandsMost = 5 // that are tried, going back, to find one that wrote something
)

// tracer reads the journal as it grows, so that a trace outlasts its records.
type tracer struct {
	Trace
	read     inspect.Moment
	next     uint64 // the first record that has not been read
	commands int    // that the run had when this was begun
	began    sim.Time
	request  *kubeapi.Request
	asked    exchange
	call     uint64 // the API server's request to etcd
	applied  int64  // the write's revision, even if the API server has not learned it
	canceled bool   // the API server has stopped, or kubectl has hung up
	counted  []string
	chain    chain
	pending  map[exchange]write // the components' requests whose outcome is unknown
}

// exchange identifies a request and its response.
type exchange struct {
	client sim.Host
	id     uint64
}

// write is a request of the controller manager, the scheduler or a kubelet.
type write struct {
	sent    journal.Record
	request *kubeapi.Request
}

func (t *tracer) follow(r *run.Run) Trace {
	w, now := r.World(), inspect.Now(r)
	done := w.Commanded()
	if _, later := now.Since(t.read); !later || len(done) < t.commands || t.next > w.Journal().Next() {
		*t = tracer{}
	}

	tried := 0
	for i := len(done) - 1; i >= 0 && tried < commandsMost; i-- {
		if i < t.commands && t.request != nil {
			break
		}
		if c := done[i].Command; !usesKubectl(c) || strings.HasPrefix(c.String(), "kubectl get ") {
			continue
		}
		j, first := w.Journal(), max(w.Journal().First(), 1)
		fresh := tracer{began: done[i].At, commands: i + 1}
		fresh.Command = readings.Key(kubectlLine(done[i].Command))
		fresh.next = first + uint64(sort.Search(int(j.Next()-first),
			func(k int) bool { return j.At(first+uint64(k)).At >= fresh.began }))
		tried++
		if j.At(first).At <= fresh.began { // The journal still reaches back to the command.
			fresh.readOn(w)
			if fresh.request != nil {
				*t = fresh
				break
			}
		}
	}

	if t.request != nil {
		t.readOn(w)
		t.markUnconfirmed()
		t.Overdue = t.step(Answered) == nil && w.Now() > t.began+sim.Time(t.step(Asked).At)+answerExpected
		t.Change = topic.Change{Request: t.call, Revision: t.applied}
	}
	t.read = now
	return t.Trace
}

// sentWithin is how long after a command its write has to be sent. Later ones are the controllers' own.
const sentWithin = 60 * sim.Second

func (t *tracer) readOn(w *world.World) {
	j := w.Journal()
	for t.next = max(t.next, j.First()); t.next < j.Next(); t.next++ {
		r := j.At(t.next)
		if r.At > t.began+tracedFor || t.request == nil && r.At > t.began+sentWithin {
			return
		}
		switch {
		case r.Kind == journal.Sent:
			t.sent(r)
		case r.Kind == journal.AtClient && r.Client.Operation.Err == api.ErrCanceled:
			t.canceled = t.canceled || r.Client.Operation.Request.ID == t.call
		case r.Kind == journal.AtMember && t.call != 0 && t.Passed[InStore] == 0:
			t.atMember(w.Members()[r.Where.Number()-1], r)
		}
		if t.request != nil {
			t.chain.read(r)
		}
	}
}

// atMember follows the write through Raft.
func (t *tracer) atMember(m *etcd.Member, r *journal.Record) {
	e := &r.Member
	pass := func(s Stage) { t.Passed[s] = cmp.Or(t.Passed[s], int64(r.At-t.began)) }
	switch {
	case e.Kind == etcd.Applied && e.Request == t.call && e.Text == "":
		t.applied = e.Revision
		pass(InStore)
	case e.Kind == etcd.RaftEvent && (e.Raft.Kind == raft.ProposalAppended || e.Raft.Kind == raft.EntriesCommitted):
		for i := e.Raft.Index; i <= e.Raft.Last; i++ {
			entry, ok := readings.EntryAt(m, i)
			if !ok || entry.Type != raft.EntryNormal || len(entry.Data) == 0 {
				continue
			}
			if id, _, _ := readings.DecodeEntry(&entry); id != t.call {
				continue
			}
			t.Entry = uint64(i)
			if e.Raft.Kind == raft.ProposalAppended {
				pass(InLog)
			} else {
				pass(OnDisks)
			}
		}
	}
}

func (t *tracer) step(kind StepKind) *Step {
	if i := slices.IndexFunc(t.Steps, func(s Step) bool { return s.Kind == kind }); i >= 0 {
		return &t.Steps[i]
	}
	return nil
}

// add adds a step, unless there is one of its kind. It returns the one that there is.
func (t *tracer) add(kind StepKind, r *journal.Record, detail string) *Step {
	if t.step(kind) == nil {
		t.Steps = append(t.Steps, Step{Kind: kind, At: int64(r.At - t.began), Record: r.Seq, Detail: detail})
	}
	return t.step(kind)
}

// The HTTP status codes from which a request has failed, and from which the outcome of a write is unknown.
const minErrorCode, minServerErrorCode = 400, 500

func (t *tracer) sent(r *journal.Record) {
	switch p := r.Packet.Payload.(type) {
	case *kubeapi.Request:
		t.requested(r, p)
	case *kubeapi.Response:
		x := exchange{r.Packet.To, p.ID}
		if t.request != nil && x == t.asked {
			s := t.add(Answered, r, p.Label())
			t.Uncertain = t.step(Stored) != nil && t.Revision == 0 && (p.Code == 0 || p.Code >= minServerErrorCode)
			s.Failed = p.Code == 0 || p.Code >= minErrorCode
			if s.Failed && p.Status != nil {
				s.Detail += " " + p.Status.Message
			}
		} else if w, ok := t.pending[x]; ok && p.Code != 0 && p.Code < minServerErrorCode {
			delete(t.pending, x)
			if p.Code < minErrorCode {
				t.succeeded(&w.sent, w.request)
			}
		}
	case *kubeapi.Frame:
		if t.applied != 0 && slices.ContainsFunc(p.Events,
			func(e kubeapi.Event) bool { return e.Object != nil && e.Object.Version == t.applied }) {
			t.add(Notified, r, "")
		}
	default:
		if t.request != nil && t.step(Answered) == nil && !t.canceled { // A later write to the key is someone else's.
			t.withEtcd(r)
		}
	}
}

func (t *tracer) requested(r *journal.Record, p *kubeapi.Request) {
	if p.Verb < kubeapi.Create || p.Resource == kubeapi.Leases {
		return
	}
	sender := senderOf(p)
	if t.request == nil {
		// A deletion does not name its sender, but kubectl's has no precondition, unlike those of controllers.
		if sender == Kubectl || p.Verb == kubeapi.Delete && p.UID == "" {
			t.request, t.asked = p, exchange{r.Packet.From, p.ID}
			t.add(Asked, r, p.Verb.String()+" "+p.Type().Names().Kind)
		}
		return
	}
	if t.applied == 0 || p.Resource.OnDemand() || sender == Kubectl || sender == Manager && p.Sub == "status" {
		return
	}
	if t.pending == nil {
		t.pending = map[exchange]write{}
	}
	t.pending[exchange{r.Packet.From, p.ID}] = write{*r, p}
}

var stepOf = [parts]StepKind{Manager: Reconciled, Scheduler: Scheduled, Kubelet: Started}

func podID(p *kubeapi.Request) string { return string(rune('0'+senderOf(p))) + p.Name }

// isNewPod reports whether a write is to a pod that its sender's step has not counted.
func (t *tracer) isNewPod(p *kubeapi.Request) bool {
	return p.Resource == kubeapi.Pods && (p.Name == "" || !slices.Contains(t.counted, podID(p)))
}

func (t *tracer) markUnconfirmed() {
	for i := range t.Steps {
		t.Steps[i].Unconfirmed = false
	}
	for x := range t.pending {
		p := t.pending[x].request
		if s := t.step(stepOf[senderOf(p)]); s != nil && !s.Unconfirmed {
			s.Unconfirmed = t.isNewPod(p)
		}
	}
}

// succeeded counts a component's write.
func (t *tracer) succeeded(r *journal.Record, p *kubeapi.Request) {
	s := t.add(stepOf[senderOf(p)], r, "")

	// A step tells either of pods that come or of pods that go. Another command can turn the one into the other.
	switch deletes := p.Resource == kubeapi.Pods && p.Verb == kubeapi.Delete; {
	case deletes && s.Detail == "":
		s.Detail, s.Count = p.Verb.String(), 0
		t.counted = slices.DeleteFunc(slices.Clone(t.counted), func(id string) bool { return id[0] == podID(p)[0] })
	case !deletes && s.Detail != "":
		return
	}
	if t.isNewPod(p) {
		if s.Count == 0 {
			s.At, s.Record = int64(r.At-t.began), r.Seq
		}
		s.Count++
		if len(t.counted) < fewPods {
			t.counted = append(t.counted, podID(p))
		}
	}
}

func (t *tracer) withEtcd(r *journal.Record) {
	if request := r.Packet.Request(); request != nil && t.Revision == 0 && r.Packet.From.IsServer() {
		if key := writtenKey(request.Call); strings.HasPrefix(key, t.request.Type().Prefix()) &&
			strings.HasSuffix(key, t.request.Name) && cmp.Or(t.fullKey, key) == key {
			t.call, t.fullKey, t.Key, t.applied = request.ID, key, readings.Key(key), 0
			t.Passed = [stages]int64{Requested: t.add(Stored, r, t.Key).At}
		}
	}
	if response := r.Packet.Response(); response != nil && t.call != 0 && response.ID == t.call && r.Packet.To.IsServer() {
		if reply, _ := response.Body.(api.TxnReply); reply.Succeeded {
			t.Revision = response.Header.Revision
			t.add(Committed, r, "")
		}
	}
}
