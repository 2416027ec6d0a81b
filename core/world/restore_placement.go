package world

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// restoreOnMachine is etcdutl snapshot restore under hosts=. Like an etcd line, it runs on the machine that has its
// peer URL, and brings the snapshot along. On a kubeadm node it always runs where it was typed.
func (w *World) restoreOnMachine(c script.SnapshotRestore) error {
	from, _, err := w.asks(c.Flags)
	if err != nil {
		return err
	}
	typed, at := c, w.placeOf(from, w.remote)
	at.remote = at.remote || w.machine(at.host).kubelet != nil
	c.DataDir = c.Dir()

	pl, f, r := w.planRestore(c, at)
	if r.Failure == "" {
		if err := w.refuseIfStalled(pl.place); err != nil {
			return err
		}
	}
	w.given(typed)

	if r.Failure == "" {
		w.setTable(pl.table)
		w.announceFounders(f)
		r.Failure = w.restoreTo(c, f, pl.place, w.backup(c.File, at))
		r.Log = w.restoreLog(c)
		if pl.machine != at.host {
			r.Note = w.ranElsewhere(pl.machine).Freeze()
		}
	}
	w.printUtility(from, typed, c.Flags, r)
	return nil
}

// restoreLog returns the first and last lines of etcdutl's log, without their callers. Labs ask users to keep them.
func (w *cluster) restoreLog(c script.SnapshotRestore) string {
	second, _, _ := strings.Cut(etcdlog.Timestamp(w.now), ".")
	line := func(message string) string {
		return fmt.Sprintf("%sZ\tinfo\t%s\t{\"path\": %q, \"data-dir\": %q}\n", second, message, c.File, c.DataDir)
	}
	return line("restoring snapshot") + line("restored snapshot")
}

func (w *cluster) planRestore(c script.SnapshotRestore, at place) (*placement, etcd.Founding, console.Result) {
	if f, r := files.Founders(c, 0); r.BadArgs {
		return nil, f, r
	}

	pl := &placement{w: w, table: *w.table}
	pl.chooseMachine(at, c.Name, nil, externalHosts(c.PeerURLs))
	first, _, _ := strings.Cut(c.PeerURLs, ",")
	pl.place = pl.table.Reserve(pl.machine, cmp.Or(hosts.Parse(first).Port, peerPort), 0)
	if pl.place == 0 {
		return nil, etcd.Founding{}, resultOf(tooManyMembers())
	}

	flags := etcd.Bootstrap{Name: c.Name, InitialCluster: c.InitialCluster, AdvertisePeerURLs: c.PeerURLs}
	f, exit := pl.reserveFounders(flags, c.Token)
	if owner := pl.table.Route(pl.place, hosts.Parse(first)); exit == nil && owner != pl.machine && len(f.Members) > 1 {
		exit = launch.Refused("restoring the member at "+first+" on another machine",
			"Copy the snapshot to that member's machine with scp, and restore it there.")
	}
	return pl, f, resultOf(exit)
}

func resultOf(exit *launch.Exit) console.Result {
	switch {
	case exit == nil:
		return console.Result{}
	case exit.Refusal != nil:
		return console.Result{Failure: exit.Refusal.What, Instead: exit.Refusal.Instead}
	}
	return console.Result{Failure: exit.Error}
}
