package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Faults that leave the cluster healthy, and that clients often mishandle.

// clientFaults is their state, by client.
type clientFaults struct {
	drops  [sim.MaxClients]script.DropNext        // that wait for an answer; zero if none does
	resets [sim.MaxClients][sim.MaxMembers]uint32 // how often the connections to each member have been reset
}

func (f *clientFaults) awaitsAnswer() bool { return f.drops != [sim.MaxClients]script.DropNext{} }

// AwaitsAnswer reports whether a drop-next-answer has yet to take effect.
func (w *World) AwaitsAnswer() bool { return w.net.clientFaults.awaitsAnswer() }

// Resets counts how often a client's connections to a member have been reset.
func (w *World) Resets(client, member sim.Host) uint32 {
	return w.net.clientFaults.resets[client.Number()-1][member.Number()-1]
}

func (w *World) commandReset(c script.Reset) error {
	from, err := w.Host(c.Client)
	if err != nil {
		return err
	}
	var only sim.Host
	if c.Member != "" {
		only, err = w.Host(c.Member)
		if err != nil {
			return err
		}
	}

	w.given(c)
	cause := w.cause
	for i := range w.members {
		if to := sim.Member(i + 1); only == 0 || to == only {
			w.cause = cause
			w.reset(from, to)
		}
	}
	return nil
}

func (w *World) reset(from, to sim.Host) {
	w.net.clientFaults.resets[from.Number()-1][to.Number()-1]++
	w.atClient(from, func(c *client.Client, out *client.Output) { c.Reset(w.now, to, out) })
}

func (w *World) commandDropNext(c script.DropNext) error {
	h, err := w.Host(c.Client)
	if err != nil {
		return err
	}
	w.given(c)
	w.net.clientFaults.drops[h.Number()-1] = c
	return nil
}

// dropsAnswer carries out a drop-next-answer if a packet is what it waits for, and reports whether the packet is lost.
func (w *World) dropsAnswer(p *journal.Packet) bool {
	if !p.To.IsClient() {
		return false
	}
	drop := &w.net.clientFaults.drops[p.To.Number()-1]
	response := p.Response()
	if drop.Client == "" || response == nil || response.Err != "" {
		return false
	}
	open := w.client(p.To).Open()
	i := slices.IndexFunc(open, func(op client.Operation) bool { return op.Request.ID == response.ID })
	if i < 0 || drop.Write && !hasChangedKey(open[i].Request.Call, response.Body) {
		return false
	}

	// A service inside the member still gets its answer. The program loses the service's, with the connection.
	isLost := !open[i].Purpose.Local
	if isLost {
		w.record(journal.Record{Kind: journal.Lost, Rule: rule.MessageFault, Packet: p, Text: drop.String()})
	}
	*drop = script.DropNext{}
	w.reset(p.To, p.From)
	return isLost
}

func hasChangedKey(call api.Call, reply api.Body) (has bool) {
	for taken, result := range api.Taken(call, reply) {
		_, isPut := taken.(api.Put)
		deletion, _ := result.(api.DeleteReply)
		has = has || isPut || deletion.Deleted > 0
	}
	return has
}

func (w *World) commandAutoCompact(c script.AutoCompact) error {
	i := slices.Index(w.members, w.Leader())
	if i < 0 {
		return refuse("there is no leader at the moment. Wait for an election")
	}
	compact := func(_ sim.Host, m *etcd.Member) { m.CompactNow(w.now, &w.memberOut) }
	return w.toMember(c, script.MemberName(i+1), isRunning, compact)
}

func (w *World) commandExpireTokens(c script.ExpireTokens) error {
	hasAuth := func(m *etcd.Member) bool { return m.Up() && m.Auth().Enabled() }
	if !slices.ContainsFunc(w.members, hasAuth) {
		return refuse("no running member has authentication enabled, so there are no tokens")
	}
	w.given(c)
	for _, m := range w.members {
		m.ExpireTokens()
	}
	return nil
}
