package world

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// The data directories of machines. A machine starts its process from one of them; the others lie on its disk under
// their names.

// Directory returns the name of the directory that a machine's process is started from.
func (w *cluster) Directory(h sim.Host) string {
	if dir := w.machine(h).dir; dir != "" {
		return dir
	}
	return h.String() + ".etcd"
}

// usualDirectory is where most installations keep etcd's data. Unless a run has a directory of that name, it stands
// for the one that a member uses.
const usualDirectory = "/var/lib/etcd"

// dataDir returns the data directory of a name with its machine, or nil. It looks on the machine nearby first.
func (w *cluster) dataDir(name string, nearby sim.Host) (sim.Host, *etcd.Data) {
	hosts := w.hosts()
	if nearby != 0 && nearby.Number() <= len(hosts) {
		hosts = append([]sim.Host{nearby}, hosts...)
	}
	for _, h := range hosts {
		if d := w.files.Shelved(h, name); d != nil && !d.Data.Empty() {
			return h, &d.Data
		} else if own := w.member(h).Directory(); script.SamePath(name, w.Directory(h)) && !own.Empty() {
			return h, own
		}
	}
	if own := w.member(hosts[0]).Directory(); script.SamePath(name, usualDirectory) && !own.Empty() {
		return hosts[0], own
	}
	return 0, nil
}

// use lets a machine start from another directory. What lies under that name is taken; otherwise it is empty.
func (w *cluster) use(h sim.Host, name string) {
	old := w.Directory(h)
	if script.SamePath(name, old) {
		return
	}
	next := files.Directory{Data: etcd.EmptyData()}
	if d := w.files.Shelved(h, name); d != nil {
		next = *d
		w.files.Unshelve(h, name)
	}
	last := w.member(h).Directory().Swap(next.Data)
	if !last.Empty() {
		w.files.Shelve(files.Directory{Host: h, Name: old, Data: last, Seen: w.observer.Directory(h)})
	}
	w.observer.DirectoryReplaced(h, next.Seen)
	w.machine(h).dir = name
	what := "starts from " + name
	if next.Data.Empty() {
		what += ", which is empty"
	}
	if !last.Empty() {
		what += "; " + old + " belongs to member " + last.Whose()
	}
	w.memberOut.DirectoryChanged(what)
}

// commandWipe empties a directory.
func (w *cluster) commandWipe(c script.Wipe) error {
	return w.toMember(c, c.Member, w.mayWipe(c), func(h sim.Host, m *etcd.Member) {
		name := c.DataDir
		if name == "" || script.SamePath(name, w.Directory(h)) {
			name = w.Directory(h)
			m.Directory().Swap(etcd.EmptyData())
			w.observer.DirectoryReplaced(h, observer.Directory{})
		}
		w.files.Unshelve(h, name)
		w.memberOut.DirectoryChanged(name + " was wiped")
	})
}

func (w *cluster) mayWipe(c script.Wipe) func(sim.Host, *etcd.Member) error {
	return func(h sim.Host, m *etcd.Member) error {
		used := c.DataDir == "" || script.SamePath(c.DataDir, w.Directory(h))
		if used && (m.Up() || w.machine(h).up != 0) {
			return refuse("%v is running, so its data directory is in use. Crash it first", h)
		}
		if used && m.Directory().Empty() {
			return refuse("%v's data directory is already empty", h)
		}
		if !used && w.files.Shelved(h, c.DataDir) == nil {
			return refuse("%v has no directory %s", h, c.DataDir)
		}
		return nil
	}
}
