package story

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func hostsOf(names ...script.Name) (hosts say.Hosts) {
	for _, name := range names {
		if h, isHost := sim.ParseHost(string(name)); isHost {
			hosts = hosts.With(h)
		}
	}
	return hosts
}

func hostOf(name script.Name) sim.Host {
	h, _ := sim.ParseHost(string(name))
	return h
}

// actor begins a sentence with the client that a command names. One that names none may run on any, in a shell.
func actor(client script.Name) string { return cmp.Or(string(client), tr.T("A client")) }

// commandLine says what a command does, when no event of its turn says it better.
func commandLine(w *world.World, p *part) say.Line {
	const maxLength = 80
	typed := tr.Clip(cmdtext.OneLine(p.Command), maxLength)
	if p.Kind == journal.Ineffective {
		refused := p.recorded(journal.Ineffective)
		return say.That(refused, "%s has no effect", typed).Bad().
			With(say.Quote(refused, tr.Clip(tr.Of(p.Reason()), maxQuote)))
	}

	gave := claim.Gave{At: p.At, Command: p.Command}
	if text := cmdtext.ByProgram(p.Command); text != "" {
		return say.Quote(gave, text).Plain()
	}
	if line := siteLine(p.Command, gave); !line.IsZero() {
		return line
	}
	switch c := p.Command.(type) {
	case script.Split, script.Heal, script.Cut:
		return networkLine(p, gave)
	case script.Drift:
		return driftLine(gave, c)
	case script.Disk:
		return diskLine(w, p, c)
	case script.Restart:
		gave.Hosts = sim.Set(hostsOf(c.Member))
		return say.That(gave, "%v is about to start", hostOf(c.Member)).Plain()
	case script.Crash:
		if c.Clean {
			gave.Hosts = sim.Set(hostsOf(c.Member))
			return say.That(gave, "%v begins to shut down", hostOf(c.Member)).Plain().
				With(say.That(gave, "It refuses new connections, and gives any open streams a few seconds before it exits."))
		}
	case script.ControllerAdd:
		return say.That(gave, "Kubernetes controllers start").Plain()
	case script.Watch:
		return say.That(gave, "%s starts to watch %s", actor(c.Client), Watched(c.Key)).Plain()
	case script.Lock:
		return say.That(gave, "%s asks for the lock “%s”", actor(c.Client), Key(c.Name)).Plain()
	case script.Elect:
		return say.That(gave, "%s joins the election “%s”", actor(c.Client), Key(c.Name)).Plain()
	case script.Register:
		return say.That(gave, "%s starts, and asks for a lease", actor(c.Client)).Plain()
	case script.Interrupt:
		return say.That(gave, "%s gets Ctrl-C", actor(c.Client)).Plain()
	case script.Kill:
		return say.That(gave, "%s is killed", actor(c.Client)).Bad().
			With(say.That(gave, "It has no chance to delete its keys."))
	case script.Pause:
		h := hostOf(c.Member)
		if h.IsClient() {
			return say.Plural(p.after(claim.Has(h, claim.Paused)), 1, "%v freezes", "%v freeze", h).Bad()
		}
	case script.Resume:
		h := hostOf(c.Member)
		if h.IsClient() {
			return say.Plural(p.after(claim.Lacks(h, claim.Paused)), 1, "%v resumes", "%v resume", h).Plain()
		}
	case script.Kubectl:
		return say.That(gave, "kubectl starts").Plain().With(say.Quote(gave, typed))
	case script.ControlPlaneStart:
		return say.That(gave, "An API server and the controllers start").Plain()
	case script.Duplicate:
		return say.That(gave, "A message is duplicated").Plain()
	case script.Delay:
		return say.That(gave, "A message is delayed").Plain()
	case script.Deliver:
		return say.That(gave, "The message is delivered").Plain()
	case script.Wipe:
		gave.Hosts = sim.Set(hostsOf(c.Member))
		return say.That(gave, "The data of %v is deleted", hostOf(c.Member)).Bad()
	case script.Corrupt:
		if c.Member != "" {
			gave.Hosts = sim.Set(hostsOf(c.Member))
			return say.That(gave, "The value of %s is damaged on the disk of %v", Key(c.Key), hostOf(c.Member)).Bad()
		}
	case script.SnapshotRestore:
		return say.That(gave, "etcdutl starts to restore %s", readings.Key(c.File)).Plain()
	case script.Load:
		if c.Off() {
			return say.That(gave, "The background load stops").Plain()
		}
	}

	described := cmdtext.Describe(typed)
	if described.Event && described.Shown != typed {
		return say.Quote(gave, described.Shown).Plain().With(consequence(p, gave))
	}
	// The headline is no place for flags.
	return say.That(gave, "A command starts").Plain().With(say.Quote(gave, described.Shown))
}

func isOnlyClients(hosts say.Hosts) bool {
	return hosts != 0 && !slices.ContainsFunc(hosts.All(), func(h sim.Host) bool { return !h.IsClient() })
}

func isCutOff(h sim.Host) claim.Claim { return claim.CutOff{Client: h} }

func networkLine(p *part, gave claim.Gave) say.Line {
	blocked := func(from, to sim.Host) claim.Claim { return p.after(claim.Lacks(from, claim.Reaches).For(int64(to))) }
	switch c := p.Command.(type) {
	case script.Split:
		first := hostsOf(c.Groups[0]...)
		var rest say.Hosts
		for _, group := range c.Groups[1:] {
			rest |= hostsOf(group...)
		}
		apart := claim.Each(first.All(), func(a sim.Host) claim.Claim {
			return claim.Each(rest.All(), func(b sim.Host) claim.Claim { return blocked(a, b) })
		})
		if isOnlyClients(first) && len(c.Groups) == 2 {
			return say.Plural(p.after(claim.Each(first.All(), isCutOff)), first.Len(), "%v is cut off from etcd",
				"%v are cut off from etcd", first).Bad()
		}
		return say.That(gave, "The network splits").Bad().With(say.That(apart, "%v can no longer reach %v.", first, rest))
	case script.Cut:
		from, to := hostOf(c.From), hostOf(c.To)
		if c.Both {
			return say.That(claim.All{blocked(from, to), blocked(to, from)}, "The link between %v and %v is cut", from, to).Bad()
		}
		return say.That(blocked(from, to), "Messages from %v no longer reach %v", from, to).Bad()
	}
	return say.That(p.after(claim.Is(0, claim.BlockedLinks, 0)), "The network heals").Plain()
}

func diskLine(w *world.World, p *part, c script.Disk) say.Line {
	hosts := hostsOf(c.Member)
	gave := claim.Gave{At: p.At, Command: c, Hosts: sim.Set(hosts)}
	disk := say.That(gave, "%v's disk", hosts)
	if hosts == 0 {
		disk = say.That(gave, "Every disk")
		for n := range w.Config().Members {
			hosts = hosts.With(sim.Member(n + 1))
		}
	}
	is := func(what claim.Quantity, value int) claim.Claim {
		return p.after(claim.Each(hosts.All(), func(h sim.Host) claim.Claim { return claim.Is(h, what, value) }))
	}
	name := disk.String()
	switch c.State {
	case script.DiskOK:
		return say.That(claim.All{is(claim.DiskFactor, 1), is(claim.DiskStalled, 0)}, "%s is back to normal", name).Plain()
	case script.DiskSlow:
		return say.That(is(claim.DiskFactor, int(c.Factor)), "%s becomes %d× slower", name, c.Factor).Plain()
	case script.DiskStall:
		stalled := is(claim.DiskStalled, 1)
		return say.That(stalled, "%s stalls", name).Bad().
			With(say.That(stalled, "Writes to a stalled disk hang until you restore it."))
	}
	return say.That(is(claim.DiskFull, 1), "%s is full", name).Bad()
}

func driftLine(gave claim.Gave, c script.Drift) say.Line {
	h := hostOf(c.Member)
	gave.Hosts, gave.Numbers = h.Bit(), []int64{int64(c.Percent)}
	if c.Percent == 0 {
		return say.That(gave, "%v's clock is back to its normal speed", h).Plain()
	}
	return say.That(gave, "%v's clock drifts by %+d%%", h, c.Percent).Plain()
}

// consequence says what a command leads to, if that does not go without saying.
func consequence(p *part, gave claim.Gave) say.Sentence {
	isServers := script.ServerOf(p.Command) != ""
	switch c := p.Command.(type) {
	case script.ServerAdd:
		return say.That(gave, "It lists every object from etcd, then watches for changes.")
	case script.SwitchRule:
		return say.That(gave, "The rule is: %s", tr.Lookup(c.Rule.Text().Sentence))
	case script.ExpireCert:
		return say.That(gave, "Connections that are already open keep working. New ones that check this certificate fail.")
	case script.Crash:
		if isServers {
			return say.That(gave, "It loses its caches. The objects themselves are in etcd.")
		}
	case script.Pause:
		if isServers {
			return say.That(p.after(claim.Has(hostOf(c.Member), claim.Paused)),
				"Its clients get no response and cannot tell why.")
		}
	}
	return say.Sentence{}
}
