package world

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Starting etcd from a command line under hosts=. A shell, systemd and the kubelet all go the same way: plan finds the
// process a place, install configures that place, and commandRestart starts it as in any other run.

// process is how etcd was last started in a place. It never changes.
type process struct {
	options  *launch.Options
	dataDir  string // the absolute path on the machine
	pid      int
	by       script.Starter
	since    sim.Time
	founding etcd.Founding // if it founds a cluster
	files    fileView
	tls      [hosts.Metrics + 1]*handshake.Config // by the kind of port
}

func (p *process) bootstrap() etcd.Bootstrap {
	return etcd.Bootstrap{Name: p.options.Get("name"), InitialCluster: p.options.InitialCluster(),
		AdvertisePeerURLs: p.options.URLs("initial-advertise-peer-urls")}
}

// install configures the place of a process, and returns the command that starts it there.
func (w *cluster) install(pl *placement) script.Restart {
	h, p, o := pl.place, pl.process, pl.process.options
	w.setTable(pl.table)
	w.announceFounders(p.founding)
	w.releaseDirectory(p.dataDir, h)
	for _, text := range p.files.pending {
		w.files.WriteText(pl.machine, text)
	}
	p.files.pending = nil

	p.since = w.now
	if p.pid == 0 {
		p.pid = w.newPID()
	}
	machine := w.machine(h)
	machine.process = &p
	machine.flags = o.Tuning()
	machine.ending = ending{}

	cfg, _ := w.cfg.MemberAt(h, machine.flags) // plan has checked them.
	cfg.Off = w.off
	cfg.Members = cmp.Or(len(p.founding.Members), w.member(h).Config().Members)
	w.member(h).Configure(cfg)
	w.relocate(w.sites.With(h, etcd.Site{Name: o.Get("name"), PeerURLs: o.URLs("initial-advertise-peer-urls"),
		ClientURLs: o.URLs("advertise-client-urls")}))

	return script.Restart{Member: script.MemberName(h.Number()), DataDir: p.dataDir, By: p.by,
		Force: o.On("force-new-cluster")}
}

// launch answers a shell that runs etcd.
func (w *cluster) launch(q *probe.Question, at place, a *probe.Answer) {
	p := process{options: q.Options, dataDir: q.Path, pid: q.PID, by: script.ByShell, files: fileView{dir: q.From}}
	pl, exit := w.plan(p, at, 0)
	if exit != nil {
		a.Exit = exit
		return
	}

	w.deferred = append(w.deferred, w.install(pl))
	a.Member = pl.place.Number()
	a.Processes = []probe.Process{w.processAt(pl.place)}
	a.Line = w.LogOf(pl.place).Len()
	if pl.machine != at.host {
		a.Notes = append(a.Notes, w.ranElsewhere(pl.machine))
	}
	if pl.copied {
		a.Notes = append(a.Notes, msg.New("The certificate files in its flags were copied to that machine"))
	}
}

func (w *cluster) ranElsewhere(machine sim.Host) msg.Text {
	address := w.addressOf(machine)
	return msg.New("This ran on the machine %s. To look at its files and processes, run: ssh %s", address, address)
}

// commandRelaunch is the simulator's own restart under hosts=. It starts a process in the way that it was last started.
func (w *World) commandRelaunch(c script.Restart) error {
	h, err := w.Host(c.Member)
	if err != nil {
		return err
	}
	switch pod, _ := w.podAt(h); {
	case c != script.Restart{Member: c.Member}:
		return refuse("restart takes no flags in this run. Give them to etcd on its command line or in its manifest")
	case pod != nil:
		return w.commandReleasePod(c, h)
	case !h.IsMember():
		return w.dispatch(c)
	case w.hasProcess(h):
		return refuse("%v is already running", h)
	case w.machine(h).process == nil:
		return refuse("%v has not run yet. Start it with an etcd command line", h)
	}

	p := *w.machine(h).process
	p.pid = 0
	pl, exit := w.plan(p, place{host: w.machineOf(h), remote: true}, h)
	if exit != nil {
		return refuse("%v cannot start: %s", h, strings.TrimSuffix(exit.Reason(), "."))
	}
	start := w.install(pl)
	start.By = ""
	if p.by == script.BySystemd {
		w.machine(pl.machine).service.wanted = true
	}
	return w.commandRestart(start)
}

// runDeferred carries out what a shell has asked for, once the shell's own command is in the journal.
func (w *World) runDeferred() {
	w.reportDirectories()
	list := w.deferred
	w.deferred = nil
	for _, c := range list {
		w.act(c)
	}
}

// act carries out a command that a program on a machine gives. Like a command on the tape, it is recorded as
// ineffective if it does not apply.
func (w *World) act(c script.Command) {
	if err := w.command(c); err != nil {
		w.record(journal.Record{Kind: journal.Ineffective, Command: c}.Because(msg.Of(err)))
	}
}

// logExit records that a process ended before it had a place of its own, in the log of the service that ran it.
func (w *cluster) logExit(h sim.Host, exit *launch.Exit) {
	w.atMember(h, func(m *etcd.Member, out *etcd.Output) {
		out.NotStarted(cmp.Or(exit.Error, exit.Reason(), "etcd printed its help or version"))
		if exit.PeerError != "" {
			out.Logs = append(out.Logs, etcdlog.Line{Kind: etcdlog.PeerURLUnreachable, Message: exit.Lines()[0], Plain: true})
		}
		if exit.Message == launch.StartFailed {
			m.LogFailedStart(w.now, exit.Error, out)
		} else {
			out.Logs = append(out.Logs, etcdlog.Line{Kind: etcdlog.StartFailed, Message: exit.Reason(), Plain: true})
		}
	})
}
