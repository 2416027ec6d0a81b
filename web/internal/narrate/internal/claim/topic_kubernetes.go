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

func (KubectlFails) isClaim()      {}
func (KubectlComplained) isClaim() {}
func (ServerSilent) isClaim()      {}
func (NotBroadcast) isClaim()      {}
func (UsesMembers) isClaim()       {}
