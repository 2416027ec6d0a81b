package world

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The machines' file systems, as the shell and etcdutl see them.

// usualDirectory is a member's data directory unless the run sets data-dir. Scripts also call it n1.etcd, n2.etcd and
// so on, and that is the name under which it is stored and hashed.
const usualDirectory = "/var/lib/etcd"

func shortName(h sim.Host) string { return h.String() + ".etcd" }

func (w *cluster) hasUsualDirectory(h sim.Host) bool {
	return w.cfg.FlagsOf(h, "").Get("data-dir") == ""
}

// realPath returns the absolute path that a name stands for on a machine.
func (w *cluster) realPath(h sim.Host, name string) string {
	name = script.AbsolutePath("", name)
	if short := "/" + shortName(h); files.Within(name, short) && w.hasUsualDirectory(h) {
		return usualDirectory + name[len(short):]
	}
	return name
}

// storedName returns the name under which a machine's directory is stored.
func (w *cluster) storedName(h sim.Host, name string) string {
	if script.SamePath(name, usualDirectory) && w.hasUsualDirectory(h) {
		return shortName(h)
	}
	return name
}

// isCurrent reports whether a name is that of the directory that a machine's process starts from.
func (w *cluster) isCurrent(h sim.Host, name string) bool {
	return w.realPath(h, name) == w.realPath(h, w.Directory(h))
}

// shelved returns a data directory that a machine has and does not start from, or nil.
func (w *cluster) shelved(h sim.Host, name string) *files.Directory {
	return w.files.Shelved(h, w.storedName(h, name))
}

// hasProcess reports whether a machine's member is running or starting.
func (w *cluster) hasProcess(h sim.Host) bool { return w.member(h).Up() || w.machine(h).up != 0 }

// tree returns a copy of a machine's file system.
func (w *cluster) tree(h sim.Host) *files.Tree {
	t := w.files.Tree(h, func(name string) string { return w.realPath(h, name) })
	dir := w.realPath(h, w.Directory(h))
	if !w.machine(h).dirRemoved {
		t.Make(dir)
	}
	if data := w.member(h).Directory(); !data.Empty() {
		t.Members = append(t.Members, files.Member{
			Directory: files.Directory{Host: h, Name: dir, Data: *data, Seen: w.observer.Directory(h)},
			Path:      path.Join(dir, files.MemberDir), Current: true, InUse: w.hasProcess(h)})
	}
	return t
}

// storeTree makes a changed tree the machine's file system.
func (w *cluster) storeTree(t *files.Tree) {
	h, m := t.Host, w.member(t.Host)
	dir := w.realPath(h, w.Directory(h))
	w.machine(h).dirRemoved = !t.Has(dir)
	now := files.Member{Directory: files.Directory{Data: etcd.EmptyData()}, Current: m.Directory().Empty()}
	if i := slices.IndexFunc(t.Members, func(x files.Member) bool {
		return x.Path == path.Join(dir, files.MemberDir) && !x.Data.Empty()
	}); i >= 0 {
		now = t.Members[i]
		t.Members = slices.Delete(t.Members, i, i+1)
	}
	w.files.Store(t, func(name string) string { return w.storedName(h, name) })
	if now.Current {
		return
	}
	m.Directory().Swap(now.Data)
	w.observer.DirectoryReplaced(h, now.Seen)
	what := dir + " no longer holds a member's data"
	if !now.Data.Empty() {
		what = dir + " now holds the data of member " + now.Data.Whose()
	}
	w.changed = append(w.changed, directoryChange{h, what})
}

// directoryChange is something that a shell has done to the directory that a machine's process starts from.
type directoryChange struct {
	host sim.Host
	what string
}

// reportDirectories records those changes, which has to wait until the shell's own command is in the journal.
func (w *cluster) reportDirectories() {
	for _, c := range w.changed {
		w.atMember(c.host, func(_ *etcd.Member, out *etcd.Output) { out.DirectoryChanged(c.what) })
	}
	w.changed = nil
}

// place is where a command runs.
type place struct {
	host   sim.Host
	remote bool // it was sent there, with ssh or into a container, and is not at a client's console
}

// placeOf returns where a client's command runs. Machine is the one that a shell has sent it to, or 0.
func (w *cluster) placeOf(client, machine sim.Host) place {
	return place{cmp.Or(machine, w.client(client).Nearby().Host), machine != 0}
}

// locate returns the machine that a path is on. That is the one where the command runs, except that a client's console
// also reaches the directories that it has made on other machines, such as n2.etcd.
func (w *cluster) locate(name string, at place) sim.Host {
	own := w.realPath(at.host, name)
	if t := w.tree(at.host); at.remote || t.Has(own) || t.MemberAt(own) != nil || files.Within(own, usualDirectory) ||
		files.Within(own, w.realPath(at.host, w.Directory(at.host))) {
		return at.host
	}
	for _, h := range w.hosts() {
		there := w.realPath(h, name)
		if there != own || slices.ContainsFunc(w.tree(h).Members, func(m files.Member) bool {
			return !m.Private && (files.Within(there, m.Path) || there+files.MemberDir == m.Path)
		}) {
			return h
		}
	}
	return at.host
}

// list answers with every file and directory of the machine that a path is on.
func (w *cluster) list(q *probe.Question, at place, a *probe.Answer) {
	h := w.locate(cmp.Or(q.From, q.Path), at)
	if h != at.host {
		a.Notes = append(a.Notes, msg.New("%s is on the machine of %v", strings.TrimPrefix(cmp.Or(q.From, q.Path), "/"), h))
	}
	t := w.tree(h)
	a.Member, a.Dirs = h.Number(), t.Dirs
	for i := range t.Members {
		var running *etcd.Member
		if t.Members[i].Current && w.member(h).Up() {
			running = w.member(h)
		}
		a.Files = append(a.Files, filesOf(&t.Members[i], running)...)
	}
	for _, b := range t.Backups {
		a.Files = append(a.Files, probe.File{Path: b.Path(), Size: b.Database.Store.Size(), At: b.At,
			Digest: rng.Fold(b.Database.Store.Hash(), uint64(b.Revision), rng.Bit(b.Damaged), rng.Bit(b.Unhashed))})
	}
	if w.realPath(h, q.Path) == q.Path {
		return
	}
	short := func(name string) string { // the question uses the directory's short name, so the answer does too
		if files.Within(name, usualDirectory) {
			return "/" + shortName(h) + name[len(usualDirectory):]
		}
		return name
	}
	for i := range a.Dirs {
		a.Dirs[i] = short(a.Dirs[i])
	}
	for i := range a.Files {
		a.Files[i].Path = short(a.Files[i].Path)
	}
}

// filesOf lists a member directory. Running is the member whose process uses it, or nil.
func filesOf(m *files.Member, running *etcd.Member) []probe.File {
	if m.Data.Empty() { // what a failed restore has left
		return []probe.File{{Path: m.Path + files.DatabaseFile}}
	}
	list := m.Data.Files("", running)
	_, at := m.Data.Database()
	for i := range list {
		list[i].Path, list[i].At = m.Path+strings.TrimPrefix(list[i].Path, files.MemberDir), at
	}
	return list
}

// changeFiles makes, removes, moves or copies a path. The shell has checked that the real program would.
func (w *cluster) changeFiles(q *probe.Question, at place) (refusal *unsupported.Error) {
	h := w.locate(cmp.Or(q.From, q.Path), at)
	t, from, to := w.tree(h), w.realPath(h, q.From), w.realPath(h, q.Path)
	switch disk := w.member(h).Disk(); {
	case q.Topic == probe.Make:
		t.Make(to)
	case disk.Stalled || disk.Full && q.Topic == probe.Copy:
		return &unsupported.Error{What: "changing files on the faulty disk of " + h.String(),
			Instead: "First run: disk " + h.String() + " ok"}
	case q.Topic == probe.Remove:
		refusal = t.Remove(to)
	case q.Topic == probe.Move:
		refusal = t.Move(from, to)
	default:
		refusal = t.Copy(from, to)
	}
	if refusal = cmp.Or(refusal, t.Excess()); refusal != nil {
		return refusal
	}
	for i := range t.Members {
		if m := &t.Members[i]; m.Name == "" {
			m.Private = h == at.host
		}
	}
	w.storeTree(t)
	return nil
}
