package files

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Tree is a copy of one machine's file system. All paths are absolute, and each implies its parent directories.
type Tree struct {
	Host    sim.Host
	Dirs    []string // plain directories, which may be empty
	Members []Member
	Backups []Backup
	Texts   []Text // sorted by path

	HowToStop string // advice for stopping etcd on this machine, if it is not to use systemctl

	bytesElsewhere int // the size of the other machines' text files
}

// Member is the member subdirectory of a data directory, wherever it has been moved. The simulator keeps its log and
// its database together, so it can only be moved, copied or removed as a whole.
type Member struct {
	Directory
	Path    string
	Current bool // it is where the machine's process starts from, and has not been moved
	InUse   bool // a process runs from it
}

// The limits on what one machine holds.
const (
	dirsMost    = 1000
	membersMost = 64
	pathMost    = 4096
)

// MemberDir is the subdirectory in which etcd keeps everything, and DatabaseFile is the database in it.
const (
	MemberDir    = "/member"
	DatabaseFile = "/snap/db"
)

// Within reports whether an absolute path is dir or is inside it.
func Within(name, dir string) bool {
	return name == dir || strings.HasPrefix(name, strings.TrimSuffix(dir, "/")+"/")
}

// Path returns the absolute path of the backup.
func (b *Backup) Path() string { return script.AbsolutePath("", b.File) }

func (t *Tree) paths() []string {
	paths := slices.Clone(t.Dirs)
	for i := range t.Members {
		paths = append(paths, t.Members[i].Path)
	}
	for i := range t.Backups {
		paths = append(paths, t.Backups[i].Path())
	}
	for i := range t.Texts {
		paths = append(paths, t.Texts[i].Path)
	}
	return paths
}

// Has reports whether anything is at a path or below it.
func (t *Tree) Has(name string) bool {
	return slices.ContainsFunc(t.paths(), func(p string) bool { return Within(p, name) })
}

// Occupied reports whether a directory has any entries.
func (t *Tree) Occupied(dir string) bool {
	return slices.ContainsFunc(t.paths(), func(p string) bool { return p != dir && Within(p, dir) }) ||
		t.MemberAt(dir) != nil
}

// MemberAt returns the member directory that is at a path or contains it, or nil.
func (t *Tree) MemberAt(name string) *Member {
	for i := range t.Members {
		if Within(name, t.Members[i].Path) {
			return &t.Members[i]
		}
	}
	return nil
}

// Make adds a plain directory.
func (t *Tree) Make(dir string) {
	if !slices.Contains(t.Dirs, dir) {
		t.Dirs = append(t.Dirs, dir)
	}
}

// Remove deletes a path and everything below it.
func (t *Tree) Remove(name string) *unsupported.Error {
	if refusal := t.mayTake(name); refusal != nil {
		return refusal
	}
	t.Dirs = slices.DeleteFunc(t.Dirs, func(dir string) bool { return Within(dir, name) })
	t.Members = slices.DeleteFunc(t.Members, func(m Member) bool { return Within(m.Path, name) })
	t.Backups = slices.DeleteFunc(t.Backups, func(b Backup) bool { return Within(b.Path(), name) })
	t.Texts = slices.DeleteFunc(t.Texts, func(x Text) bool { return Within(x.Path, name) })
	t.Make(path.Dir(name))
	return nil
}

// Move renames a path.
func (t *Tree) Move(from, to string) *unsupported.Error {
	if refusal := t.mayTake(from); refusal != nil {
		return refusal
	}
	if refusal := t.Copy(from, to); refusal != nil {
		return refusal
	}
	return t.Remove(from)
}

// Copy copies a path and everything below it. It merges directories and overwrites files.
func (t *Tree) Copy(from, to string) *unsupported.Error {
	if t.MemberAt(to) != nil {
		return partOfMember(to)
	}
	if m := t.MemberAt(from); m != nil && from == m.Path+DatabaseFile && !m.Data.Empty() {
		t.keep(m.Database(to))
		return nil
	} else if m != nil && from != m.Path {
		return partOfMember(from)
	}
	moved := func(name string) string { return to + strings.TrimPrefix(name, from) }
	for _, m := range slices.Clone(t.Members) {
		if !Within(m.Path, from) {
			continue
		}
		m.Path = moved(m.Path)
		if t.MemberAt(m.Path) != nil {
			return partOfMember(m.Path)
		}
		if m.InUse { // the process goes on, so starting from the copy would lose what it acknowledges from now on
			m.Seen = m.Seen.Outdated()
		}
		m.Data, m.Name, m.Current, m.InUse = m.Data.Copy(), "", false, false
		t.Members = append(t.Members, m)
	}
	t.copyFiles(t, from, to)
	return nil
}

// Receive is Copy from another machine.
func (t *Tree) Receive(sender *Tree, from, to string) *unsupported.Error {
	if t.MemberAt(to) != nil {
		return partOfMember(to)
	}
	for _, m := range sender.Members {
		if from == m.Path+DatabaseFile && !m.Data.Empty() {
			t.keep(m.Database(to))
			return nil
		}
		if Within(m.Path, from) || Within(from, m.Path) {
			return &unsupported.Error{What: "copying a data directory to another machine",
				Instead: "Copy a snapshot, and restore it there."}
		}
	}
	t.copyFiles(sender, from, to)
	return nil
}

// copyFiles copies everything but member directories.
func (t *Tree) copyFiles(source *Tree, from, to string) {
	moved := func(name string) string { return to + strings.TrimPrefix(name, from) }
	for _, dir := range slices.Clone(source.Dirs) {
		if Within(dir, from) {
			t.Make(moved(dir))
		}
	}
	for _, b := range slices.Clone(source.Backups) {
		if Within(b.Path(), from) {
			b.origin, b.File = b.firstName(), moved(b.Path())
			t.keep(b)
		}
	}
	for _, text := range slices.Clone(source.Texts) {
		if Within(text.Path, from) {
			text.Path = moved(text.Path)
			t.keepText(text)
		}
	}
}

func (t *Tree) keep(b Backup) {
	t.removeFile(b.Path())
	t.Backups = slices.Insert(t.Backups, 0, b)
}

// Database returns the database file in the directory, as a backup of some name.
func (m *Member) Database(name string) Backup {
	db, at := m.Data.Database()
	return Backup{File: name, At: at, Revision: db.Store.Revision(), Unhashed: true, Database: db}
}

// mayTake says why a path cannot be moved or removed.
func (t *Tree) mayTake(name string) *unsupported.Error {
	if m := t.MemberAt(name); m != nil && m.Path != name {
		return partOfMember(name)
	}
	if slices.ContainsFunc(t.Members, func(m Member) bool { return m.InUse && Within(m.Path, name) }) {
		return &unsupported.Error{What: "moving or removing the data of a running member",
			Instead: cmp.Or(t.HowToStop, "Stop it first: ssh "+t.Host.String()+" systemctl stop etcd")}
	}
	return nil
}

func partOfMember(name string) *unsupported.Error {
	return &unsupported.Error{What: "changing or copying only a part of a member's data, as with " + name + ",",
		Instead: "Move, copy or remove the whole member directory."}
}

// Excess says what the tree has too much of, if anything.
func (t *Tree) Excess() *unsupported.Error {
	tooMany := len(t.Dirs) > dirsMost || len(t.Members) > membersMost || len(t.Backups) > BackupsMost ||
		len(t.Texts) > textsMost
	if tooMany || slices.ContainsFunc(t.paths(), func(p string) bool { return len(p) > pathMost }) {
		return &unsupported.Error{What: "keeping this many files and directories", Instead: "Remove some with rm -r."}
	}
	return t.excessText()
}

// Tree returns what a machine has apart from its current data directory. Name gives the path of a directory's name.
func (f *Files) Tree(h sim.Host, name func(string) string) *Tree {
	t := &Tree{Host: h, Dirs: slices.Clone(f.dirs[h.Number()]), Backups: slices.Clone(f.backups),
		Texts: slices.Clone(f.Texts(h)), bytesElsewhere: f.bytesElsewhere(h)}
	t.Backups = slices.DeleteFunc(t.Backups, func(b Backup) bool { return !b.isOn(h) })
	for _, d := range f.shelf {
		if d.Host != h {
			continue
		}
		m := Member{Directory: d, Path: name(d.Name)}
		if !d.Renamed {
			m.Path = path.Join(m.Path, MemberDir)
		}
		t.Members = append(t.Members, m)
	}
	return t
}

// Store replaces what a machine has apart from its current data directory. Members that have been moved or copied
// have no name yet; name gives one for a path.
func (f *Files) Store(t *Tree, name func(string) string) {
	shelf := slices.DeleteFunc(slices.Clone(f.shelf), func(d Directory) bool {
		return d.Host == t.Host && !slices.ContainsFunc(t.Members, func(m Member) bool {
			return m.Name == d.Name && m.Renamed == d.Renamed
		})
	})
	for _, m := range t.Members {
		if m.Name == "" {
			dir, intact := strings.CutSuffix(m.Path, MemberDir)
			m.Name, m.Renamed = name(path.Join("/", dir)), !intact
			shelf = append(shelf, m.Directory)
		}
	}
	elsewhere := slices.DeleteFunc(slices.Clone(f.backups), func(b Backup) bool { return b.isOn(t.Host) })
	f.backups = slices.Concat(t.Backups, elsewhere)
	f.shelf = shelf
	f.dirs[t.Host.Number()] = t.Dirs
	f.texts[t.Host.Number()] = t.Texts
}
