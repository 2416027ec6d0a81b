package world

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// How shells list, read and change files.

// home returns the home and initial directory under hosts=, and otherwise "".
func (w *cluster) home() string {
	if w.cfg.Hosts == "" {
		return ""
	}
	return "/root"
}

// absolute returns the path of a name in a command. A shell that has left its initial directory has resolved it.
func (w *cluster) absolute(name string) string { return probe.FromHome(w.home(), name) }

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
		if m := w.member(w.holderOf(h, t.Members[i].Name)); t.Members[i].Current && m.Up() {
			running = m
		}
		a.Files = append(a.Files, filesOf(&t.Members[i], running)...)
	}
	for _, b := range t.Backups {
		a.Files = append(a.Files, probe.File{Path: b.Path(), Size: b.Database.Store.Size(), At: b.At,
			Digest: rng.Fold(b.Database.Store.Hash(), uint64(b.Revision), rng.Bit(b.Damaged), rng.Bit(b.Unhashed))})
	}
	for _, text := range t.Texts {
		a.Files = append(a.Files, probe.File{Path: text.Path, Size: int64(len(text.Content)), At: text.At,
			IsText: true, Text: text.Content})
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

// changeFiles makes, removes, moves, copies or writes a path. The shell has checked that the real program would.
// Every change by a shell comes through here, and one that is refused changes nothing.
func (w *cluster) changeFiles(q *probe.Question, at place) (refusal *unsupported.Error) {
	h := w.locate(cmp.Or(q.From, q.Path), at)
	t, from, to := w.tree(h), w.realPath(h, q.From), w.realPath(h, q.Path)
	switch disk := w.member(h).Disk(); {
	case q.Topic == probe.Make:
		t.Make(to)
	// A full disk refuses only the changes that need space.
	case disk.Stalled || disk.Full && (q.Topic == probe.Copy || q.Topic == probe.Receive || q.Text != ""):
		return &unsupported.Error{What: "changing files on the faulty disk of " + h.String(),
			Instead: "First run: disk " + h.String() + " ok"}
	case q.Topic == probe.Remove:
		refusal = t.Remove(to)
	case q.Topic == probe.Move:
		refusal = t.Move(from, to)
	case q.Topic == probe.Receive:
		sender := sim.Member(q.Sender)
		refusal = t.Receive(w.tree(sender), w.realPath(sender, q.From), to)
	case q.Topic == probe.Write:
		refusal = t.Write(files.Text{Path: to, Content: q.Text, At: w.now})
	case q.Topic == probe.Append:
		old, _ := t.Text(to)
		refusal = t.Write(files.Text{Path: to, Content: old + q.Text, At: w.now})
	default:
		refusal = t.Copy(from, to)
	}
	refusal = cmp.Or(refusal, t.Excess())
	if refusal != nil {
		return refusal
	}
	if w.cfg.Hosts != "" {
		for i := range t.Backups {
			t.Backups[i].Host = t.Host
		}
	}
	for i := range t.Members {
		if m := &t.Members[i]; m.Name == "" {
			m.Private = h == at.host
		}
	}
	if refusal := w.showKubelet(t); refusal != nil {
		return refusal
	}
	w.storeTree(t)
	return nil
}
