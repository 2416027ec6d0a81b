package world

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/systemd"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// systemd under hosts=. It knows two units: the kubelet of a kubeadm node, and etcd if someone has written its file.

// systemd gives up on a service that has been started this often within this time.
const (
	startLimitBurst    = 5
	startLimitInterval = 10 * sim.Second
)

// service is the state of a machine's etcd.service.
type service struct {
	unit    *systemd.Unit // as loaded; nil until it is first used
	place   sim.Host      // of its latest process
	wanted  bool          // it has been started, and neither stopped nor given up on
	failed  bool
	startAt sim.Time // when systemd is going to start it, or 0

	burst      int // the number of starts since burstSince
	burstSince sim.Time
}

func (s *service) fold(h uint64) uint64 {
	if *s == (service{}) {
		return h
	}
	if s.unit != nil {
		h = rng.Mix(h, rng.Name(s.unit.Text))
	}
	return rng.Fold(h, uint64(s.place), rng.Bit(s.wanted), rng.Bit(s.failed), uint64(s.startAt), uint64(s.burst),
		uint64(s.burstSince))
}

// systemctl carries out start, stop or daemon-reload, and describes the unit. Any other verb only does the latter.
func (w *cluster) systemctl(machine sim.Host, verb, name string) (probe.Unit, *unsupported.Error) {
	if name == "kubelet" {
		return w.controlKubelet(machine, verb), nil
	}

	s := &w.machine(machine).service
	path, text := w.unitFile(machine)
	if path == "" && !s.wanted {
		return probe.Unit{}, nil
	}
	if path != "" && (s.unit == nil || verb == "daemon-reload") {
		unit, refusal := systemd.Read(text, w.hostname(machine))
		if refusal != nil {
			return probe.Unit{}, refusal
		}
		s.unit = unit
	}

	var notes []msg.Text
	switch {
	case verb == "start" && !w.serviceRuns(s):
		pl, exit := w.planService(machine)
		if exit == nil {
			notes = append(pl.process.options.Notes(true), s.unit.Notes()...)
		} else if exit.Refusal != nil {
			return probe.Unit{}, exit.Refusal
		}
		*s = service{unit: s.unit, place: s.place, wanted: true}
		w.scheduleService(machine, 1)
	case verb == "stop":
		*s = service{unit: s.unit, place: s.place}
		if w.serviceRuns(s) {
			w.deferred = append(w.deferred, w.signalCommand(s.place, kubeadm.Etcd, "TERM", script.BySystemd))
		}
	}
	return probe.Unit{Path: cmp.Or(path, "not-found"), State: w.serviceState(s), Changed: text != s.unit.Text,
		Member: s.place.Number(), Notifies: s.unit.Notifies, Notes: notes,
		Unready: s.unit.Notifies && w.serviceRuns(s) && !w.member(s.place).Serving()}, nil
}

func (w *cluster) unitFile(machine sim.Host) (path, text string) {
	for _, candidate := range systemd.UnitPaths() {
		if content, found := w.files.Text(machine, candidate); found && path == "" {
			path, text = candidate, content
		}
	}
	for _, file := range w.files.Texts(machine) {
		isDropIn := files.Within(file.Path, systemd.UnitPaths()[0]+".d") && strings.HasSuffix(file.Path, ".conf")
		if isDropIn {
			text += "\n" + file.Content
		}
	}
	return path, text
}

func (w *cluster) serviceRuns(s *service) bool {
	return s.place != 0 && w.hasProcess(s.place) && w.machine(s.place).process.by == script.BySystemd
}

func (w *cluster) serviceState(s *service) string {
	switch {
	case w.serviceRuns(s):
		return "active"
	case s.startAt != 0:
		return "activating"
	case s.failed:
		return "failed"
	}
	return "inactive"
}

func (w *cluster) scheduleService(machine sim.Host, after sim.Time) {
	w.machine(machine).service.startAt = w.now + after
	w.queue.Push(w.now+after, event{kind: evService, host: machine})
}

func (w *cluster) planService(machine sim.Host) (*placement, *launch.Exit) {
	unit := w.machine(machine).service.unit
	read := func(name string) (string, bool) { return w.files.Text(machine, script.AbsolutePath(unit.Dir, name)) }
	args, env, missing := unit.Command(read)
	if missing != "" {
		return nil, &launch.Exit{Code: 1, Error: "Failed to load environment files: No such file or directory: " + missing}
	}
	options, exit := launch.Read(args, env, read, w.cfg.Version)
	if exit != nil {
		return nil, exit
	}
	p := process{options: options, dataDir: script.AbsolutePath(unit.Dir, options.DataDir()), by: script.BySystemd,
		files: fileView{dir: unit.Dir}}
	return w.plan(p, place{host: machine, remote: true}, 0)
}

// serviceDue starts etcd from its unit, unless it has been stopped meanwhile.
func (w *World) serviceDue(machine sim.Host) {
	s := &w.machine(machine).service
	if s.startAt != w.now {
		return
	}
	s.startAt = 0
	if w.serviceRuns(s) {
		return
	}
	if s.burst == 0 || w.now > s.burstSince+startLimitInterval {
		s.burst = 0
		s.burstSince = w.now
	}
	s.burst++

	pl, exit := w.planService(machine)
	if exit != nil {
		s.place = cmp.Or(s.place, machine)
		s.failed = true
		w.logExit(s.place, exit)
		return
	}
	s.place = pl.place
	w.act(w.install(pl))
}

// serviceEnded follows the unit's Restart setting after the process in a place has ended.
func (w *cluster) serviceEnded(h sim.Host) {
	machine := w.machineOf(h)
	s := &w.machine(machine).service
	if !s.wanted || s.place != h {
		return
	}
	code := w.machine(h).ending.code
	s.failed = code != 0 && code != exitTerminated
	restarts := s.unit.Restart == "always" || s.unit.Restart == "on-failure" && s.failed
	tooOften := s.burst >= startLimitBurst && w.now+s.unit.RestartSec <= s.burstSince+startLimitInterval
	s.wanted = restarts && !tooOften
	if s.wanted {
		w.scheduleService(machine, s.unit.RestartSec)
	}
}

// controlKubelet stops or starts a kubelet. Its containers keep running without it, and a new one has no back-offs.
func (w *cluster) controlKubelet(node sim.Host, verb string) probe.Unit {
	machine := w.machine(node)
	if machine.kubelet == nil {
		return probe.Unit{}
	}
	if verb == "start" && machine.kubeletStopped {
		w.restartKubelets(node)
		for c := range machine.pods {
			machine.pods[c].held = false
			machine.pods[c].backOff = 0
			machine.pods[c].healthyAt = w.now
		}
	}
	if verb == "start" || verb == "stop" {
		machine.kubeletStopped = verb == "stop"
	}

	unit := probe.Unit{Path: "/usr/lib/systemd/system/kubelet.service", State: "active", Log: machine.kubelet.log,
		Now: w.now}
	if machine.kubeletStopped {
		unit.State = "inactive"
	}
	return unit
}

// holdDown keeps systemd and the kubelet from restarting what the simulator's crash or stop has ended. Those commands
// are faults that last until restart, as in every run.
func (w *cluster) holdDown(name script.Name) {
	h, _ := sim.ParseHost(string(name))
	if pod, _ := w.podAt(h); pod != nil {
		pod.held = true
	}
	if !h.IsMember() {
		return
	}
	if s := &w.machine(w.machineOf(h)).service; s.place == h {
		*s = service{unit: s.unit, place: h}
	}
}
