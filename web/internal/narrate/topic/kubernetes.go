package topic

import (
	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// NoKubernetes is for a run without an API server.
func NoKubernetes() say.Line {
	return say.That(claim.Is(0, claim.APIServers, 0), "Kubernetes isn't running yet.").Plain()
}

// cannotCreate is the claim that an API server takes no write. Server 0 is the default one.
func cannotCreate(server sim.Host) claim.Claim {
	return claim.KubectlFails{Server: server, Arguments: "create configmap probe"}
}

func podsKeepRunning(outage claim.Claim) say.Sentence {
	return say.That(outage, "Pods that are already running keep running.")
}

// KubernetesFrozen is for a cluster without a quorum.
func (q *Quorum) KubernetesFrozen() say.Line {
	if q.isForming() {
		return say.That(q.isLost(), "etcd has no quorum yet, so Kubernetes has to wait.").Plain()
	}
	frozen := claim.All{q.isLost(), claim.KubectlFails{Arguments: "get pods"}}
	return say.That(frozen, "etcd has no quorum, so nothing can change, and kubectl get fails too.").Bad().
		With(podsKeepRunning(frozen)).With(say.That(frozen, "Elected controllers soon lose their Leases and exit."))
}

// KubernetesGone is for a cluster without a quorum, whose API server is down or paused as well.
func (q *Quorum) KubernetesGone(server sim.Host) say.Line {
	gone := claim.All{q.isLost(), claim.Any{claim.Lacks(server, claim.ServerUp), claim.Has(server, claim.Paused)}}
	return say.That(gone, "etcd has no quorum, and API server %s is not responding either.", server).Bad().
		With(podsKeepRunning(gone))
}

// KubernetesFull is for a cluster whose condition is status.NoSpace.
func (q *Quorum) KubernetesFull() say.Line {
	return say.That(claim.All{noSpace(q.Leader), unwritable},
		"etcd ran out of space and raised NOSPACE, so the API server can't create or update anything.").Bad()
}

// ServerDown is for an API server that is down or paused.
func ServerDown(server sim.Host) say.Line {
	down := claim.All{claim.Any{claim.Lacks(server, claim.ServerUp), claim.Has(server, claim.Paused)},
		cannotCreate(server)}
	return say.That(down, "API server %s is not responding, so its clients can't change anything.", server).Bad().
		With(podsKeepRunning(down))
}

// Stranded is an API server that can use no member of the quorum. Each of its members is in one of the sets.
type Stranded struct {
	Server                              sim.Host
	Down, Paused, Unreachable, Isolated say.Hosts
}

// Members returns the members that the API server uses.
func (s Stranded) Members() say.Hosts { return s.Down | s.Paused | s.Unreachable | s.Isolated }

// Line is for a cluster that has a quorum.
func (s Stranded) Line(q *Quorum) say.Line {
	stranded := claim.All{q.exists(), claim.Has(s.Server, claim.ServerStranded),
		claim.UsesMembers{Server: s.Server, Members: sim.Set(s.Members())}}
	text := say.That(stranded, "etcd has a quorum, but %s uses only %s.", s.Server, s.Members())
	for _, h := range s.Members().All() {
		text = text.And(s.fault(h, q))
	}
	return text.Bad().With(say.That(stranded,
		"An API server uses only the members in --etcd-servers. With kubeadm, that is the one on its own machine."))
}

func (s Stranded) fault(h sim.Host, q *Quorum) say.Sentence {
	switch {
	case s.Down.Has(h):
		return say.That(claim.Lacks(h, claim.Up), "%v is down.", h)
	case s.Paused.Has(h):
		return say.That(claim.Has(h, claim.Paused), "%v is paused.", h)
	case s.Unreachable.Has(h):
		return say.That(claim.Severed(s.Server, h), "%v cannot reach %v.", s.Server, h)
	}
	apart := claim.Any{claim.AtMost(h, claim.Connected, q.Needed-1), claim.Has(h, claim.Outside),
		claim.Severed(h, q.Leader)}
	return say.That(apart, "%v is cut off from the quorum.", h)
}

// KubectlError quotes the first line of what a failed kubectl command printed. It may still have changed something.
func KubectlError(output string) say.Line {
	complained := claim.KubectlComplained{Text: output}
	return say.That(complained, "kubectl reported an error.").Bad().With(say.Quote(complained, Printed(output)))
}

// Printed shortens a line that a program has printed, so that it can be quoted.
func Printed(line string) string {
	const maxLength = 160
	return membernames.Verbatim(tr.Clip(line, maxLength))
}

// Overdue is for the request in a record, which an API server has not answered for some time.
func Overdue(record uint64, waited sim.Time) say.Line {
	return say.That(claim.ServerSilent{Seq: record, For: waited}, "The API server did not answer the request within %s.",
		say.Span(waited)).Bad()
}

// Pods counts the pods in a member's store.
type Pods struct {
	Member            sim.Host
	Running, Expected int // the second includes those that a Deployment still lacks
}

var controlPlane = [...]actors.Kind{actors.Manager, actors.Scheduler, actors.Kubelet}

// Count is true of any pods.
func (p Pods) Count() say.Sentence {
	counted := claim.All{claim.Is(p.Member, claim.RunningPods, p.Running),
		claim.Is(p.Member, claim.ExpectedPods, p.Expected)}
	return say.Plural(counted, p.Expected, "%d of %d pod is running.", "%d of %d pods are running.", p.Running, p.Expected)
}

// NoControllers is for a control plane that lacks some component, and runs no pod.
func (p Pods) NoControllers() say.Line {
	var lacks claim.Any
	for _, kind := range controlPlane {
		lacks = append(lacks, claim.Is(0, claim.ControllersOf, 0).For(int64(kind)))
	}
	idle := claim.All{lacks, claim.Is(p.Member, claim.RunningPods, 0)}
	return say.That(idle, "Objects are stored, but no pods will run yet.").Plain().
		With(say.That(idle, "That takes the controller manager, the scheduler and a kubelet."))
}

// EmptyDeployment is for a store that has a Deployment and no pods.
func (p Pods) EmptyDeployment() say.Line {
	empty := claim.All{claim.AtLeast(p.Member, claim.StoredDeployments, 1), claim.Is(p.Member, claim.StoredPods, 0)}
	return say.That(empty, "The Deployment is stored in etcd. It has no pods at the moment.").Plain().
		With(say.That(empty, "The controller manager creates the pods that a Deployment asks for."))
}

// None is for a store without pods. IsComplete means that every component is running.
func (p Pods) None(isComplete bool) say.Line {
	none := claim.All{claim.Is(p.Member, claim.StoredPods, 0)}
	if !isComplete {
		return say.That(none, "There are no pods.").Plain()
	}
	for _, kind := range controlPlane {
		none = append(none, claim.AtLeast(0, claim.ControllersOf, 1).For(int64(kind)))
	}
	return say.That(none, "The control plane is running, with no pods.").Plain()
}
