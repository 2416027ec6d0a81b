package runbook

import "github.com/etcdscope/etcdscope/internal/msg"

// Rehearsal is how a recipe's page runs its blocks in the simulator.
type Rehearsal struct {
	Situation string // marked for translation
	Config    string
	View      string          // the one that shows it best, or ""
	Setup     string          // commands that bring the cluster into that situation
	Steps     []RehearsedStep // one for each of the recipe's
}

// RehearsedStep is where a step runs, and what a reader would have done by hand before it.
type RehearsedStep struct {
	On     string // the names of hosts
	Before string
	Skip   bool // it needs something that is not simulated, and the rest works without it
}

// rehearsalHosts are the simulated nodes for each value of Step.Host. They have the names in the blocks' examples.
func rehearsalHosts(host string) string {
	switch host {
	case everyHost, everyNode:
		return "cp-1 cp-2 cp-3"
	case brokenHost, newHost:
		return "cp-3"
	}
	return "cp-1"
}

// onHost returns commands that run on another host, in the shell that the recipe uses there.
func onHost(host, commands string) string { return "ssh " + host + "\n" + commands + "\nexit\n" }

func onEveryHost(commands string) string {
	return onHost("cp-1", commands) + onHost("cp-2", commands) + onHost("cp-3", commands)
}

// addFlag returns a command that gives the etcd in a manifest another flag.
func addFlag(flag, manifest string) string {
	return `sed -i 's/^    - etcd$/&\n    - ` + flag + "/' " + manifest
}

const (
	runningManifest = "/etc/kubernetes/manifests/etcd.yaml"
	stoppedManifest = "/etc/kubernetes/stopped-etcd.yaml"
	putBlob         = "dd if=/dev/zero bs=1024 count=40 2>/dev/null | etcdctl put /config/blob"
	writeHistory    = "for i in $(seq 12); do " + putBlob + "; done\n"
)

// Rehearsal returns nil if the recipe needs something that is not simulated.
func (r *Recipe) Rehearsal() *Rehearsal {
	h := &Rehearsal{Config: "hosts=kubeadm version=3.7 n1.name=cp-1 n2.name=cp-2 n3.name=cp-3"}
	connect := Join("connect").Text
	h.Setup = connect + "\n" + onEveryHost(connect) + "kubectl create deployment web --image web\nsleep 5\n"
	for _, step := range r.Steps {
		h.Steps = append(h.Steps, RehearsedStep{On: rehearsalHosts(step.Host)})
	}

	switch r {
	case &Backup:
		h.Situation = msg.Mark("They are healthy.")
		h.Steps[2].Before = onHost("cp-1", "BACKUP=$(ls *.db | tail -1)")
	case &EnableAuthentication:
		h.Situation = msg.Mark("They are healthy.")
		h.View = "access"
	case &Compact:
		h.Situation = msg.Mark("Most of their database is history.")
		h.View = "disk"
		h.Setup += writeHistory
	case &Defragment:
		h.Situation = msg.Mark("Most of their database file is free.")
		h.View = "disk"
		h.Setup += writeHistory + "etcdctl compact $(etcdctl endpoint status -w json | jq .[0].Status.header.revision)\n"
	case &NoSpace:
		h.rehearseNoSpace()
	case &Replace:
		h.Situation = msg.Mark("The data of cp-3 is damaged.")
		h.Setup += "etcdctl put /config/image v2\ncorrupt cp-3 /config/image v1\n"
	case &Corrupt:
		h.Situation = msg.Mark("The data of cp-3 is damaged, and etcd has raised the alarm.")
		h.Setup += onEveryHost(addFlag("--corrupt-check-time=30s", runningManifest))
		h.Setup += "etcdctl put /config/image v2\ncorrupt cp-3 /config/image v1\nsleep 35\n"
	case &AddMember:
		h.Situation = msg.Mark("Only cp-1 and cp-2 are members so far.")
		h.Setup += onHost("cp-3", Join("stop-etcd").Text) +
			"sleep 8\netcdctl member remove $(etcdctl member list | grep cp-3 | cut -d, -f1)\nsleep 6\n"
	case &Survivor:
		h.rehearseSurvivor()
	case &Restore:
		h.rehearseRestore()
	default:
		return nil
	}
	return h
}

func (h *Rehearsal) rehearseNoSpace() {
	h.Situation = msg.Mark("Their quota is only 1 MiB, and it is full.")
	h.View = "disk"
	h.Setup += onEveryHost(addFlag("--quota-backend-bytes=1048576", runningManifest))
	h.Setup += "while " + putBlob + "; do sleep 0.2; done\n"
}

func (h *Rehearsal) rehearseSurvivor() {
	h.Situation = msg.Mark("Only cp-1 has survived.")
	h.Setup += "crash cp-2\ncrash cp-3\nsleep 5\n"
	for i := range h.Steps {
		h.Steps[i].On = "cp-1"
	}
	h.Steps[4].Before = addFlag("--force-new-cluster", stoppedManifest)
	h.Steps[7].Before = "sed -i /force-new-cluster/d " + stoppedManifest
}

func (h *Rehearsal) rehearseRestore() {
	h.Situation = msg.Mark("Each has a backup that was taken before somebody deleted the Deployment `web`.")
	h.Setup += "etcdctl snapshot save backup.db\nscp backup.db cp-2:\nscp backup.db cp-3:\nkubectl delete deployment web\n"

	h.Steps[1].Before = onHost("cp-1", "echo $REVISION > revision\nscp revision cp-2:\nscp revision cp-3:") +
		onHost("cp-2", "REVISION=$(cat revision)") + onHost("cp-3", "REVISION=$(cat revision)")
	h.Steps[3].Skip = true // It looks for encryption keys.
	h.Steps[len(h.Steps)-1].Before = onEveryHost("OLD=$(ls /var/lib | grep etcd-old | cut -d- -f3)")
}
