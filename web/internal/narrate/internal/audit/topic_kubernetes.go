package audit

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/actors"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// podCensus counts the Deployments and pods in a store.
func podCensus(store *mvcc.Store) map[claim.Quantity]int64 {
	n := map[claim.Quantity]int64{}
	each := func(r kubeapi.Resource, visit func(*kubeapi.Object)) {
		for kv := range store.All(r.Prefix(), mvcc.PrefixEnd(r.Prefix()), 0) {
			if object, err := kubeapi.ReadObject(r, kv.Value, kv.ModRevision); err == nil {
				visit(object)
			}
		}
	}
	each(kubeapi.Deployments, func(o *kubeapi.Object) {
		var deployment struct{ Spec struct{ Replicas int64 } }
		_ = json.Unmarshal([]byte(o.Text), &deployment) // ReadObject has parsed it.
		n[claim.StoredDeployments]++
		n[claim.PodShortfall] += deployment.Spec.Replicas
	})
	each(kubeapi.Pods, func(o *kubeapi.Object) {
		runs := o.Phase == "Running" && !o.Deleting
		n[claim.StoredPods]++
		n[claim.RunningPods] += bit(runs)
		n[claim.PodShortfall] -= bit(o.Owner.Kind == "ReplicaSet" && !o.Deleting)
		n[claim.UnscheduledPods] += bit(o.Node == "")
		n[claim.UnsettledPods] += bit(o.Node != "" && !runs)
	})
	n[claim.ExpectedPods] = n[claim.StoredPods] + max(n[claim.PodShortfall], 0)
	return n
}

func kubectlFails(m *moment, c claim.KubectlFails) error {
	const patience = 2 * sim.Second
	line := "kubectl " + c.Arguments
	if c.Server != 0 {
		line = fmt.Sprint("kubectl -s ", c.Server, " ", c.Arguments)
	}
	return m.once(line, func() error {
		w := m.fork()
		command, err := script.Parse(line)
		if err != nil {
			return err
		}
		printed := w.Console().Printed().Len()
		if w.Do(command) != nil {
			return errUndecidable
		}
		pass(w, patience)
		for all := w.Console().Printed(); printed < all.Len(); printed++ {
			p := all.Ref(printed)
			_, _, exit := p.Text()
			if p.Done && exit == 0 && p.Command != nil && p.Command.String() == command.String() {
				return fmt.Errorf("%s succeeds", line)
			}
		}
		return nil
	})
}

func kubectlComplained(m *moment, c claim.KubectlComplained) error {
	all := m.Console().Printed()
	for i := all.First(); i < all.Len(); i++ {
		stdout, stderr, exit := all.Ref(i).Text()
		words := strings.Join(strings.Fields(stderr+stdout), " ")
		if (exit != 0 || stderr != "") && strings.HasPrefix(words, c.Text) {
			return nil
		}
	}
	return fmt.Errorf("nothing has failed with %q", c.Text)
}

func serverSilent(m *moment, c claim.ServerSilent) error {
	sent := m.record(c.Seq)
	request, answered := sent.Packet.Payload.(*kubeapi.Request), false
	records(m.World, func(r *journal.Record) {
		if r.Kind == journal.Sent && r.Seq > c.Seq && r.At < sent.At+c.For && r.Packet.To == sent.Packet.From {
			response, _ := r.Packet.Payload.(*kubeapi.Response)
			answered = answered || response != nil && response.ID == request.ID
		}
	})
	return unless(!answered && m.Now() >= sent.At+c.For, "it was sent at %v; answered: %v", sent.At, answered)
}

func notBroadcast(m *moment, c claim.NotBroadcast) (err error) {
	isIt := func(e kubeapi.Event) bool { return e.Object != nil && e.Object.Version == c.Revision }
	records(m.World, func(r *journal.Record) {
		if r.Kind != journal.Sent {
			return
		}
		frame, _ := r.Packet.Payload.(*kubeapi.Frame)
		if frame != nil && slices.ContainsFunc(frame.Events, isIt) {
			err = fmt.Errorf("%v sent it at %v", r.Packet.From, r.At)
		}
	})
	return cmp.Or(err, unless(c.Revision > 0, "it has no revision"))
}

// serverStranded looks for a member that the server can reach, and that can commit through some voter.
func serverStranded(s subject) int64 {
	for _, endpoint := range s.w.Console().Endpoints(s.host) {
		h := endpoint.Host
		if !h.IsMember() || !isActive(s.w.Members()[h.Number()-1]) || !talks(s.w, s.host, h) {
			continue
		}
		for i, hub := range s.w.Members() {
			center := sim.Member(i + 1)
			hasQuorum := connected(subject{Member: hub, w: s.w, host: center}) > int64(len(hub.Conf().Voters)/2)
			if center == actingLeader(s.w) && hasQuorum && (center == h || talks(s.w, center, h)) {
				return 0
			}
		}
	}
	return 1
}

func troubledControllers(s subject) (n int64) {
	for _, c := range s.w.Clients() {
		for _, x := range s.w.Console().Controllers(c.Host) {
			isLinked := x.Link == console.LinkOK && talks(s.w, c.Host, x.Server) && s.w.Network().Takes(x.Server, c.Host) == 0
			n += bit(int64(x.Kind()) == s.at && (x.Paused || s.w.Paused(c.Host) || !isLinked || !x.Works()))
		}
	}
	// There are many kubelets, so one can be missing while others run.
	if store := feedStore(s.w, claim.Feed{Member: actingLeader(s.w)}); s.at == int64(actors.Kubelet) {
		n += nodesWithoutKubelet(s.w, store)
	}
	return n
}

func nodesWithoutKubelet(w *world.World, store *mvcc.Store) (n int64) {
	var served []string
	for _, c := range w.Clients() {
		for _, x := range w.Console().Controllers(c.Host) {
			if x.Kind() == actors.Kubelet {
				served = append(served, x.Nodes()...)
			}
		}
	}
	for kv := range store.All(kubeapi.Pods.Prefix(), mvcc.PrefixEnd(kubeapi.Pods.Prefix()), 0) {
		pod, err := kubeapi.ReadObject(kubeapi.Pods, kv.Value, kv.ModRevision)
		n += bit(err == nil && pod.Node != "" && !slices.Contains(served, pod.Node))
	}
	return n
}

func committedRequest(s subject) int64 {
	for _, m := range s.w.Members() {
		if !m.Up() {
			continue
		}
		for i := m.Node().Commit(); i > m.Applied(); i-- {
			entry, _ := entryAt(m, i)
			if proposes(&entry, uint64(s.at)) {
				return 1
			}
		}
	}
	return bit(len(applications(s.w, uint64(s.at))) > 0)
}

func measureServers() {
	ofRun[claim.APIServers] = func(s subject) int64 { return int64(len(s.w.Callers()) - len(s.w.Clients())) }
	ofRun[claim.ServerStranded] = serverStranded
	ofRun[claim.ServerUp] = func(s subject) int64 {
		server, _ := s.w.Console().Server(s.host)
		return bit(server.Running())
	}
	ofRun[claim.ServerUnready] = func(s subject) int64 {
		server, _ := s.w.Console().Server(s.host)
		return bit(slices.ContainsFunc(kubeapi.Resources(), func(r kubeapi.Resource) bool {
			_, isReady := server.Cache(r).Ready()
			return !isReady && !r.OnDemand()
		}))
	}
	ofRun[claim.CommittedRequest] = committedRequest
	ofRun[claim.LeaderHoldsRequest] = func(s subject) int64 {
		leader := actingLeader(s.w)
		return bit(leader != 0 && holders(s.w, uint64(s.at))&leader.Bit() != 0)
	}
}

func measureComponents() {
	ofRun[claim.TroubledControllers] = troubledControllers
	ofRun[claim.ControllersOf] = func(s subject) (n int64) {
		for _, c := range s.w.Clients() {
			for _, x := range s.w.Console().Controllers(c.Host) {
				n += bit(int64(x.Kind()) == s.at)
			}
		}
		return n
	}
	ofRun[claim.KubectlsRunning] = func(s subject) (n int64) {
		for _, c := range s.w.Clients() {
			for _, p := range s.w.Console().Programs(c.Host) {
				n += bit(strings.HasPrefix(p.Name, "kubectl"))
			}
		}
		return n
	}
	for _, what := range []claim.Quantity{claim.StoredDeployments, claim.StoredPods, claim.RunningPods,
		claim.ExpectedPods, claim.PodShortfall, claim.UnscheduledPods, claim.UnsettledPods} {
		ofProcess[what] = func(s subject) int64 { return podCensus(s.Store())[what] }
	}
}

func init() {
	register(kubectlFails)
	register(kubectlComplained)
	register(serverSilent)
	register(notBroadcast)
	register(func(m *moment, c claim.UsesMembers) error {
		var used sim.Set
		for _, endpoint := range m.Console().Endpoints(c.Server) {
			used |= endpoint.Host.Bit()
		}
		return unless(used == c.Members, "%v uses %b", c.Server, used)
	})
	measureServers()
	measureComponents()
}
