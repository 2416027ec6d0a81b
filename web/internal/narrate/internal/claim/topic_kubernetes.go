package claim

import "github.com/etcdscope/etcdscope/core/sim"

// The quantities of Kubernetes.
const (
	APIServers         Quantity = "API servers"
	ServerUp           Quantity = "is a running API server"
	ServerStranded     Quantity = "can reach no member that is with a quorum"
	ServerUnready      Quantity = "has a cache that is not ready"
	KubectlsRunning    Quantity = "kubectl commands that are running"
	LeaderHoldsRequest Quantity = "the leader has in its log the request"
	CommittedRequest   Quantity = "a member has committed the request"

	// These two take an actors.Kind.
	ControllersOf       Quantity = "running controllers of the kind"
	TroubledControllers Quantity = "paused, slow, cut off or stopped controllers of the kind"
)

// The quantities of the objects in a member's store.
const (
	StoredDeployments Quantity = "Deployments"
	StoredPods        Quantity = "pods"
	RunningPods       Quantity = "running pods"
	ExpectedPods      Quantity = "pods, with those that Deployments still lack"
	PodShortfall      Quantity = "replicas that Deployments ask for, less the pods of ReplicaSets"
	UnscheduledPods   Quantity = "pods without a node"
	UnsettledPods     Quantity = "pods on a node that are not running, or are being deleted"
)

// UsesMembers holds if an API server has exactly some members in --etcd-servers.
type UsesMembers struct {
	Server  sim.Host
	Members sim.Set
}

// KubectlFails holds if a kubectl command that is given now does not succeed.
type KubectlFails struct {
	Server    sim.Host // 0 for the default one
	Arguments string
}

// KubectlComplained holds if a command has printed an error that begins with some words.
type KubectlComplained struct{ Text string }

// ServerSilent holds if the request to an API server in a record has had no response for some time.
type ServerSilent struct {
	Seq uint64
	For sim.Time
}

// NotBroadcast holds if no API server has sent a watcher the change at a revision.
type NotBroadcast struct{ Revision int64 }

// KubectlSent holds if a record is the sending of a request to an API server, from a client on which kubectl runs.
type KubectlSent struct{ Seq uint64 }

// KubeSuccess holds if a record is the sending of an API server's response with a 2xx status.
type KubeSuccess struct{ Seq uint64 }

// PodChange is something that can happen to a pod.
type PodChange string

// The changes.
const (
	PodCreated   PodChange = "created"
	PodScheduled PodChange = "given a node"
	PodStarted   PodChange = "started"
	PodDeleted   PodChange = "deleted, or marked for deletion"
)

// PodsChanged holds if a member's history shows a change to some number of pods after a revision.
type PodsChanged struct {
	Since   int64
	Change  PodChange
	AtLeast int
}

func (KubectlSent) isClaim()       {}
func (KubeSuccess) isClaim()       {}
func (PodsChanged) isClaim()       {}
func (KubectlFails) isClaim()      {}
func (KubectlComplained) isClaim() {}
func (ServerSilent) isClaim()      {}
func (NotBroadcast) isClaim()      {}
func (UsesMembers) isClaim()       {}
