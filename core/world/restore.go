package world

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Restoring a backup, as etcdutl does it: it makes a data directory, and asks nobody.

// commandRestore lets a client run etcdutl snapshot restore.
func (w *World) commandRestore(c script.SnapshotRestore) error {
	from, _, err := w.asks(c.Flags)
	if err != nil {
		return err
	}
	f, r := files.Founders(c, w.cfg.Members)
	if r.Failure == "" && c.Whole() && w.files.Backup(c.File) != nil {
		for i, m := range w.members {
			if m.Up() || w.machines[i+1].up != 0 {
				return refuse("restoring the whole cluster while %v is running is not simulated. Crash every member first",
					sim.Member(i+1))
			}
		}
	}
	if r.Failure == "" && w.files.Backup(c.File) != nil {
		for _, h := range w.restoreTargets(c) {
			if err := w.refuseIfStalled(h); err != nil {
				return err
			}
		}
	}
	w.given(c)
	if r.Failure == "" {
		r.Failure = w.restoreTo(c, f)
	}
	w.printUtility(from, c, c.Flags, r)
	return nil
}

// restoreTargets returns the machines whose disks a restore writes to.
func (w *cluster) restoreTargets(c script.SnapshotRestore) (list []sim.Host) {
	for i := range w.members {
		if h := sim.Member(i + 1); c.Whole() && i < w.cfg.Members || !c.Whole() && h.String() == c.Name {
			list = append(list, h)
		}
	}
	return list
}

// restoreTo makes the directories, and returns etcdutl's error.
func (w *cluster) restoreTo(c script.SnapshotRestore, f etcd.Founding) string {
	h, _ := sim.ParseHost(c.Name)
	if !c.Whole() && (h.Number() > len(w.members) || w.occupied(h, c.Dir())) {
		return "data-dir " + strconv.Quote(c.Dir()) + " not empty or could not be read"
	}
	from := w.files.Backup(c.File)
	switch {
	case from == nil:
		return "open " + c.File + ": no such file or directory"
	case from.Damaged && !c.SkipHashCheck:
		if !c.Whole() {
			w.litter(h, c.Dir())
		}
		return from.Mismatch()
	}
	for _, at := range w.restoreTargets(c) {
		dir := w.Directory(at)
		if !c.Whole() {
			dir = c.Dir()
		}
		if err := writeFailure(w.member(at), dir, "db"); err != "" {
			if !c.Whole() {
				w.litter(at, dir)
			}
			return err
		}
	}
	db := from.Database
	if c.Bump > 0 {
		db = db.Bumped(c.Bump)
	}
	if c.Whole() {
		w.restoreAll(f, db)
		return ""
	}
	w.place(h, c.Dir(), etcd.Restored(f, h.Number(), db, w.files.Restoration(c, from, h)))
	return ""
}

// occupied reports whether a machine has something in a directory.
func (w *cluster) occupied(h sim.Host, dir string) bool {
	return (script.SamePath(dir, w.Directory(h)) && !w.member(h).Directory().Empty()) ||
		w.files.Shelved(h, dir) != nil
}

// litter leaves a directory with what a restore that was broken off has copied.
func (w *cluster) litter(h sim.Host, dir string) {
	if !script.SamePath(dir, w.Directory(h)) {
		w.files.Shelve(files.Directory{Host: h, Name: dir, Data: etcd.EmptyData()})
	}
}

// place puts a directory on a machine's disk.
func (w *cluster) place(h sim.Host, dir string, data etcd.Data) {
	if !script.SamePath(dir, w.Directory(h)) {
		w.files.Shelve(files.Directory{Host: h, Name: dir, Data: data})
		return
	}
	w.member(h).Directory().Swap(data)
	w.observer.DirectoryReplaced(h, observer.Directory{})
}

// restoreAll founds a new cluster on the machines of the old one. Each gets the file's database and a log that holds
// only the members. What was written after the backup is gone. Clients that had it acknowledged had that from another
// cluster, so that no guarantee is broken.
func (w *cluster) restoreAll(f etcd.Founding, db *etcd.Database) {
	history := w.files.NewHistory()
	for i, m := range w.members {
		if i < w.cfg.Members {
			m.Directory().Swap(etcd.Restored(f, i+1, db, history))
			w.machines[i+1].startup = startup{}
		} else { // it stands by until it is added again
			m.Directory().Swap(etcd.EmptyData())
			w.machines[i+1].startup = startup{joined: true}
		}
	}
	w.files.Clear()
	w.net.silence(&w.state)
	w.causes = make([]journal.Causes, len(w.members))
	w.observer.DirectoriesReplaced()
	w.observer.ClusterFounded(w.now, history)
}
