package plan

import (
	"errors"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Plan is what somebody expects of an etcd cluster, and the machines that it is to have.
type Plan struct {
	Kubernetes
	Keys
	Maintenance
	Machines
}

// Kubernetes is the cluster that keeps its state in etcd. All zero: there is none.
type Kubernetes struct {
	Nodes, Pods int64
	Changes     int64 // how often a pod is written, a second
	PodBytes    int64
	Events      sim.Time // how long they are kept (kube-apiserver --event-ttl)
}

// Keys is what is stored and asked beside that, in etcd's own words.
type Keys struct {
	Objects, ObjectBytes int64
	Puts, Reads          int64 // a second
	Watchers             int64 // clients that watch all pods and objects
}

// Maintenance is what keeps the database small.
type Maintenance struct {
	Compaction sim.Time // how often history is compacted (kube-apiserver --etcd-compaction-interval); 0: never
	Retention  sim.Time // how much of it stays at least (--auto-compaction-retention)
	Defrag     sim.Time // how often the file is defragmented; 0: never
	Quota      int64
}

// Machines are those of the members.
type Machines struct {
	Members, Processors, Memory int64
	Fsync50, Fsync99            sim.Time
	IOPS, DiskRate              int64    // fsyncs and MB a second
	Network                     sim.Time // one way
}

// Default is a cluster of the middle size: what a form begins with.
func Default() Plan { return Sizes[1].Plan }

// Size is a plan to start from.
type Size struct {
	Name string
	Plan
}

// Sizes are the plans to start from. The disk is that of preset etcd, an SSD; processors, memory and IOPS are those
// of the examples on etcd's hardware page.
var Sizes = [...]Size{
	{"small", of(Kubernetes{Nodes: 50, Pods: 1000, Changes: 4}, Keys{Reads: 20, Watchers: 50}, 2<<30, 2, 1500)},
	{"medium", of(Kubernetes{Nodes: 500, Pods: 10_000, Changes: 40}, Keys{Reads: 200, Watchers: 200}, 8<<30, 8, 7500)},
	{"large", of(Kubernetes{Nodes: 3000, Pods: 90_000, Changes: 300}, Keys{Reads: 1000, Watchers: 300}, 8<<30, 16,
		15_000)},
	{"etcd", of(Kubernetes{}, Keys{Objects: 100_000, Puts: 200, Reads: 500, Watchers: 10}, 2<<30, 4, 4500)},
}

func of(k Kubernetes, keys Keys, quota, processors, iops int64) Plan {
	k.PodBytes, k.Events, keys.ObjectBytes = 6000, sim.Hour, 1000
	return Plan{k, keys, Maintenance{Compaction: 5 * sim.Minute, Retention: 5 * sim.Minute, Quota: quota},
		Machines{Members: 3, Processors: processors, Memory: processors * (4 << 30), Fsync50: 650, Fsync99: 4000,
			IOPS: iops, DiskRate: 125, Network: 120}}
}

// Field is one figure of a plan, as a form asks for it.
type Field struct {
	Heading          string // of the group that begins with it
	Key, Label, Note string
	Least, Most      int64
	unit             unit
	in               func(*Plan) *int64
}

// unit is how a figure is written and read.
type unit uint8

const (
	number unit = iota
	size
	duration
	period // a duration, or never: 0
)

const never = "never"

func (u unit) print(n int64) string {
	switch {
	case u == number:
		return text.Decimal(n)
	case u == size && n%1000 == 0 && n < 1<<20:
		return text.Decimal(n/1000) + "kB"
	case u == size:
		return config.Size(n)
	case u == period && n == 0:
		return never
	}
	return config.Duration(sim.Time(n))
}

// read takes numbers also as results have them (10,000), and with a suffix (150k).
func (u unit) read(s string) (int64, error) {
	switch {
	case u == number:
		n, err := strconv.ParseInt(strings.ReplaceAll(s, ",", ""), 10, 64)
		if err == nil && s == text.Grouped(n) {
			return n, nil
		}
		return parseAmount(s, false)
	case u == size:
		return parseAmount(s, true)
	case u == period && (s == never || s == "0"):
		return 0, nil
	}
	if n, err := strconv.ParseInt(strings.TrimSuffix(s, "d"), 10, 16); err == nil && strings.HasSuffix(s, "d") {
		return n * day, nil
	}
	t, err := sim.ParseTime(s)
	return int64(t), err
}

const minute, day = int64(sim.Minute), 24 * int64(sim.Hour)

// Fields are the figures of a plan, in the order of the form.
var Fields = [...]Field{
	{"Kubernetes", "nodes", msg.Mark("Nodes"), "", 0, 10_000, number, func(p *Plan) *int64 { return &p.Nodes }},
	{"", "pods", msg.Mark("Pods"), msg.Mark("follows nodes unless set"), 0, 500_000, number,
		func(p *Plan) *int64 { return &p.Pods }},
	{"", "changes", msg.Mark("Pod updates per second"),
		msg.Mark("rollouts, restarts and status updates; follows pods unless set"), 0, 5000, number,
		func(p *Plan) *int64 { return &p.Changes }},
	{"", "pod-size", msg.Mark("Pod size"), msg.Mark("as stored, about half the size of kubectl get pod -o json"), 100,
		1_000_000, size,
		func(p *Plan) *int64 { return &p.PodBytes }},
	{"", "events", msg.Mark("Event TTL"), msg.Mark("one Event is created per pod update"), minute, day, duration,
		func(p *Plan) *int64 { return (*int64)(&p.Events) }},

	{msg.Mark("Other objects, reads and watches"), "objects", msg.Mark("Other objects"),
		msg.Mark("custom resources, or any other application's keys"), 0,
		10_000_000, number, func(p *Plan) *int64 { return &p.Objects }},
	{"", "object-size", msg.Mark("Object size"), "", 1, 1_000_000, size, func(p *Plan) *int64 { return &p.ObjectBytes }},
	{"", "writes", msg.Mark("Object writes per second"), "", 0, 50_000, number, func(p *Plan) *int64 { return &p.Puts }},
	{"", "reads", msg.Mark("Reads per second"),
		msg.Mark("linearizable single-key reads; follows nodes unless set"), 0, 100_000, number,
		func(p *Plan) *int64 { return &p.Reads }},
	{"", "watchers", msg.Mark("Watchers"), msg.Mark("each watches all pods and other objects"), 0, 100_000, number,
		func(p *Plan) *int64 { return &p.Watchers }},

	{msg.Mark("Maintenance"), "compaction", msg.Mark("Compaction interval"), msg.Mark("a duration, or never"), minute, day,
		period,
		func(p *Plan) *int64 { return (*int64)(&p.Compaction) }},
	{"", "retention", msg.Mark("History retention"), msg.Mark("the minimum that is kept"), minute, day, duration,
		func(p *Plan) *int64 { return (*int64)(&p.Retention) }},
	{"", "defrag", msg.Mark("Defragmentation interval"), msg.Mark("a duration, or never"), 10 * minute, 30 * day, period,
		func(p *Plan) *int64 { return (*int64)(&p.Defrag) }},
	{"", "quota", msg.Mark("Quota"), msg.Mark("the maximum size of the database"), 64 << 20, 100 << 30, size,
		func(p *Plan) *int64 { return &p.Quota }},

	{msg.Mark("Machines"), "members", msg.Mark("Members"), "", 1, 9, number, func(p *Plan) *int64 { return &p.Members }},
	{"", "cpu", msg.Mark("CPUs per member"), "", 1, 64, number, func(p *Plan) *int64 { return &p.Processors }},
	{"", "memory", msg.Mark("Memory per member"), "", 256 << 20, 1 << 40, size, func(p *Plan) *int64 { return &p.Memory }},
	{"", "fsync-p50", msg.Mark("Disk fsync p50"), msg.Mark("the median"), 10, int64(sim.Second), duration,
		func(p *Plan) *int64 { return (*int64)(&p.Fsync50) }},
	{"", "fsync-p99", msg.Mark("Disk fsync p99"), "", 10, 2 * int64(sim.Second), duration,
		func(p *Plan) *int64 { return (*int64)(&p.Fsync99) }},
	{"", "iops", msg.Mark("Disk IOPS"), msg.Mark("available to the WAL; each fsync uses one"), 10, 1_000_000, number,
		func(p *Plan) *int64 { return &p.IOPS }},
	{"", "disk-rate", msg.Mark("Disk throughput in MB/s"), "", 1, 10_000, number,
		func(p *Plan) *int64 { return &p.DiskRate }},
	{"", "network", msg.Mark("Latency between members"), msg.Mark("one way"), 50, 200 * int64(sim.Millisecond), duration,
		func(p *Plan) *int64 { return (*int64)(&p.Network) }},
}

// ErrInvalid is what errors about a plan wrap.
var ErrInvalid = errors.New("invalid plan")

// Error is a figure that cannot be. It wraps ErrInvalid.
type Error struct {
	Key, Want, Got string

	want msg.Frozen // Want for translation
}

func invalid(key string, want msg.Text, got string) *Error {
	return &Error{key, want.String(), got, want.Freeze()}
}

func (e *Error) Error() string { return e.Message().String() }

// Message is Error for translation.
func (e *Error) Message() msg.Text { return msg.New("%s must be %v, not %s", e.Key, e.Wanted(), e.Got) }

// Wanted is Want for translation.
func (e *Error) Wanted() msg.Text { return e.want.Or(e.Want) }

// Unwrap returns ErrInvalid.
func (e *Error) Unwrap() error { return ErrInvalid }

// Text returns a figure as Set reads it.
func (f *Field) Text(p Plan) string { return f.unit.print(*f.in(&p)) }

// Set reads a figure: a number, a size such as 8GiB or a time such as 5ms, as the field has it.
func (f *Field) Set(p *Plan, s string) error {
	n, err := f.unit.read(s)
	if err != nil {
		return f.wants(strconv.Quote(s))
	}
	*f.in(p) = n
	return f.check(p)
}

func (f *Field) check(p *Plan) error {
	if n := *f.in(p); (n < f.Least || n > f.Most) && (f.unit != period || n != 0) {
		return f.wants(f.unit.print(n))
	}
	return nil
}

func (f *Field) wants(got string) error {
	return invalid(f.Key, msg.New("a value from %s to %s", f.unit.print(f.Least), f.unit.print(f.Most)), got)
}

// Validate returns what is wrong with a plan.
func (p Plan) Validate() error {
	for i := range Fields {
		if err := Fields[i].check(&p); err != nil {
			return err
		}
	}
	switch {
	case p.Changes > 0 && p.Pods == 0:
		return invalid("changes", msg.New("0 when there are no pods"), text.Decimal(p.Changes))
	case p.Puts > 0 && p.Objects == 0:
		return invalid("objects", msg.New("at least 1 when there are object writes"), "0")
	case p.Fsync99 < p.Fsync50:
		return invalid("fsync-p99", msg.New("at least fsync-p50, which is %s", duration.print(int64(p.Fsync50))),
			duration.print(int64(p.Fsync99)))
	}
	return nil
}

// String prints a plan as Parse reads it: "nodes=500&pods=10000&…".
func (p Plan) String() string {
	var words []string
	for i := range Fields {
		words = append(words, Fields[i].Key+"="+Fields[i].Text(p))
	}
	return strings.Join(words, "&")
}

// Parse reads a plan. It begins with a size, "size=small", or with the default. What is not named stays as that has it,
// except for the fields that follow the size of the cluster: see Input.
func Parse(text string) (Plan, error) {
	in, err := ParseInput(text)
	return in.Plan, err
}
