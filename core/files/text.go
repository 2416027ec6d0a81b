package files

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Text is a file whose bytes are kept, unlike those of a backup or a data directory.
type Text struct {
	Path    string // absolute
	Content string
	At      sim.Time // when it was last written
}

// The limits on text files. One file can be larger than the largest request that etcd accepts by default.
const (
	textBytesMost = 4 << 20
	runBytesMost  = 16 << 20
	textsMost     = 500 // on one machine
)

// Texts returns a machine's text files, sorted by path. The caller must not change them.
func (f *Files) Texts(h sim.Host) []Text { return f.texts[h.Number()] }

// Text returns the content of a machine's text file.
func (f *Files) Text(h sim.Host, path string) (string, bool) {
	t := Tree{Texts: f.Texts(h)}
	return t.Text(path)
}

// WriteText creates or replaces a text file, without checking the limits.
func (f *Files) WriteText(h sim.Host, text Text) {
	t := Tree{Texts: slices.Clone(f.Texts(h))}
	t.keepText(text)
	f.texts[h.Number()] = t.Texts
}

// Text returns the content of a text file.
func (t *Tree) Text(path string) (string, bool) {
	i, found := t.findText(path)
	if !found {
		return "", false
	}
	return t.Texts[i].Content, true
}

// Write creates a text file, or replaces the file that is at its path.
func (t *Tree) Write(text Text) *unsupported.Error {
	if t.MemberAt(text.Path) != nil {
		return partOfMember(text.Path)
	}
	t.keepText(text)
	return nil
}

func (t *Tree) findText(path string) (int, bool) {
	return slices.BinarySearchFunc(t.Texts, path, func(x Text, path string) int { return strings.Compare(x.Path, path) })
}

func (t *Tree) keepText(text Text) {
	t.removeFile(text.Path)
	i, _ := t.findText(text.Path)
	t.Texts = slices.Insert(t.Texts, i, text)
}

// removeFile makes way for a file that overwrites another.
func (t *Tree) removeFile(path string) {
	t.Texts = slices.DeleteFunc(t.Texts, func(x Text) bool { return x.Path == path })
	t.Backups = slices.DeleteFunc(t.Backups, func(b Backup) bool { return b.Path() == path })
}

// excessText says which limit on the size of text files the tree exceeds, if any.
func (t *Tree) excessText() *unsupported.Error {
	total := t.bytesElsewhere
	for _, text := range t.Texts {
		if len(text.Content) > textBytesMost {
			return &unsupported.Error{What: "a file of more than " + mebibytes(textBytesMost),
				Instead: "Write less to " + text.Path + "."}
		}
		total += len(text.Content)
	}
	if total > runBytesMost {
		return &unsupported.Error{What: "keeping more than " + mebibytes(runBytesMost) + " of text files in a run",
			Instead: "Remove some with rm."}
	}
	return nil
}

func mebibytes(bytes int) string { return strconv.Itoa(bytes>>20) + " MiB" }

// bytesElsewhere returns the size of the text files on all machines but one.
func (f *Files) bytesElsewhere(h sim.Host) (total int) {
	for machine, texts := range f.texts {
		if machine == h.Number() {
			continue
		}
		for _, text := range texts {
			total += len(text.Content)
		}
	}
	return total
}

func (f *Files) foldTexts(h uint64) uint64 {
	for machine, texts := range f.texts {
		for _, text := range texts {
			h = rng.Fold(h, uint64(machine), rng.Name(text.Path), rng.Name(text.Content), uint64(text.At))
		}
	}
	return h
}
