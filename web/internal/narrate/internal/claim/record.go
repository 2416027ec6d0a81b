package claim

import (
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Recorded holds if a record of the journal is of a kind, and is about some machines and numbers. It is the weakest
// claim about the past, so use it only for what leaves no trace in the state of the run.
type Recorded struct {
	Seq     uint64
	Kind    any        // a journal.Kind, or the EventKind of core/raft, core/etcd or core/client
	Hosts   []sim.Host // each is where it happened, the peer, or an end of its message
	Numbers []int64    // each is in its event or its message
	Text    string     // is part of its text, if set
}

// Gave holds if a command has been carried out at an instant, and names some machines and numbers.
type Gave struct {
	At      sim.Time
	Command script.Command
	Hosts   sim.Set
	Numbers []int64
}

// KubeCall holds if a record is the sending of such a request to an API server.
type KubeCall struct {
	Record   uint64
	Server   sim.Host
	Verb     kubeapi.Verb
	Resource kubeapi.Resource
	Sub      string
}

func (KubeCall) isClaim() {}
func (Recorded) isClaim() {}
func (Gave) isClaim()     {}
