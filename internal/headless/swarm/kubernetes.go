package swarm

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// kubernetes draws what is done around API servers, in one run of five. Its stream is its own: what it decides moves no
// other draw.
type kubernetes struct {
	random rng.Stream
	on     bool
}

func newKubernetes(seed uint64) kubernetes {
	random := rng.New(seed, "swarm kubernetes")
	return kubernetes{random, random.Intn(5) == 0}
}

// informersMost is how many informers a client has at most, and how many controllers.
const informersMost = 3

// next draws a command; nil: nothing is done now.
func (k *kubernetes) next(w *world.World) script.Command {
	if !k.on || k.random.Intn(4) > 0 {
		return nil
	}
	servers := len(w.Callers()) - len(w.Clients())
	n := 1 + k.random.Intn(len(w.Members()))
	if servers == 0 || servers < sim.MaxServers && k.random.Intn(100) == 0 {
		return script.ServerAdd{Endpoint: script.MemberName(n)}
	}
	a := sim.Server(1 + k.random.Intn(servers)).String()
	c := sim.Client(1 + k.random.Intn(len(w.Clients())))
	line := ""
	switch d := k.random.Intn(100); {
	case d < 50:
		line = fmt.Sprintf("kubectl --client=%v -s %s %s", c, a, k.write())
	case d < 60:
		line = k.program(w, c, a)
	case d < 68:
		of, do := [...]string{"informer", "controller"}[k.random.Intn(2)], [...]string{"pause", "resume", "resume"}
		line = fmt.Sprintf("%s %s --client %v", of, do[k.random.Intn(3)], c)
	case d < 84:
		line = [...]string{"crash ", "restart ", "restart ", "pause ", "resume ", "resume "}[k.random.Intn(6)] + a
	default:
		to := [...]string{string(script.MemberName(n)), c.String()}[k.random.Intn(2)]
		way := a + [...]string{" - ", " > "}[k.random.Intn(2)] + to
		line = [...]string{"cut " + way, "mend " + way, "mend " + way, "latency " + way + " 300ms",
			"latency " + way + " default"}[k.random.Intn(5)]
	}
	command, err := script.Parse(line)
	if err != nil {
		panic(err) // it is ours
	}
	return command
}

// write draws a line of kubectl that changes one of a few objects.
func (k *kubernetes) write() string {
	name, n := fmt.Sprintf("k%d", k.random.Intn(6)), k.random.Intn(1000)
	switch k.random.Intn(6) {
	case 0:
		return "delete configmap " + name
	case 1:
		return fmt.Sprintf("create deployment %s --image=i%d --replicas=%d", name, n, k.random.Intn(4))
	case 2:
		return fmt.Sprintf("scale deployment %s --replicas=%d", name, k.random.Intn(4))
	case 3:
		return fmt.Sprintf("label configmap %s n=v%d --overwrite", name, n)
	}
	return fmt.Sprintf("create configmap %s --from-literal=n=%d", name, n)
}

// program draws a program that is started at a client, or the end of all that there are.
func (k *kubernetes) program(w *world.World, c sim.Host, a string) string {
	flags := fmt.Sprintf(" --server %s --client %v", a, c)
	informers, controllers := len(w.Console().Informers(c)), len(w.Console().Controllers(c))
	switch d := k.random.Intn(7); {
	case informers == informersMost:
		return fmt.Sprintf("informer remove --client %v", c)
	case controllers == informersMost:
		return fmt.Sprintf("controller remove --client %v", c)
	case d == 6 && len(w.Console().Requests(c)) > 0:
		return fmt.Sprintf("requests remove --client %v", c)
	case d == 6:
		return "requests add " + [...]string{"get", "list", "create", "update", "delete"}[k.random.Intn(5)] + " " +
			[...]string{"configmaps 5/s", "pods 2/s", "leases 9/s"}[k.random.Intn(3)] + flags
	case d < 3:
		return "controller add " + [...]string{"controller-manager", "scheduler", "kubelet"}[d] +
			[...]string{" --elect=false", " --elect"}[k.random.Intn(2)] + flags
	default:
		return fmt.Sprintf("informer add %s --count %d%s%s", [...]string{"configmaps", "pods", "deployments"}[d-3],
			1+k.random.Intn(20), [...]string{"", " --list-first"}[k.random.Intn(2)], flags)
	}
}

// informed repairs the API servers and wants every informer to know after a while what etcd has.
func informed(w *world.World) *Failure {
	for i := range w.Callers()[len(w.Clients()):] {
		name := script.Name(sim.Server(i + 1).String())
		_ = w.Do(script.Resume{Member: name})
		_ = w.Do(script.Restart{Member: name})
	}
	for i := range w.Clients() {
		for _, of := range [...]string{"informer", "controller"} {
			_ = w.Do(script.ToProgram{Of: of, Do: "resume", Client: script.ClientName(i + 1)})
		}
		for _, of := range [...]string{"controller", "requests"} { // they write
			_ = w.Do(script.ToProgram{Of: of, Do: "remove", Client: script.ClientName(i + 1)})
		}
	}
	for end := w.Now() + patience; w.Broken() == nil; w.Advance(w.Now()+sim.Second, 1<<40) {
		wrong := misinformed(w)
		switch {
		case wrong == "":
			return nil
		case w.Now() >= end:
			return &Failure{Rule: informers, Text: wrong}
		}
	}
	return broken(w)
}

// misinformed says which informer knows something else than the member that its API server asks; "": none does. A
// learner answers no API server, and after a restore versions may have gone back: then nothing is
// promised.
func misinformed(w *world.World) string {
	for i := range w.Clients() {
		for _, f := range w.Console().Informers(sim.Client(i + 1)) {
			at := w.Console().Endpoint(f.Server)
			m := w.Members()[at.Number()-1]
			if w.Observer().Restored() || !m.Up() || !voter(m, m.ID()) || !follows(w, m) {
				continue
			}
			known, has := uint64(0), uint64(0) // sums, since they are in another order
			for o := range f.Objects().All() {
				known += rng.Fold(rng.Name(o.Key()), uint64(o.Version))
			}
			prefix := f.Of().Resource.Prefix()
			for kv := range m.Store().All(prefix, mvcc.PrefixEnd(prefix), 0) {
				has += rng.Fold(rng.Name(kv.Key), uint64(kv.ModRevision))
			}
			if known != has {
				return fmt.Sprintf("informer %d of c%d on %v has %d %v at resourceVersion %d, which differs from %v at revision %d",
					f.ID, i+1,
					f.Server, f.Objects().Len(), f.Of().Resource, f.Version(), at, m.Store().Revision())
			}
		}
	}
	return ""
}

// follows reports whether a member has a leader.
func follows(w *world.World, m *etcd.Member) bool {
	return m.Node().Lead() != raft.None && !w.Observer().Outside(m)
}
