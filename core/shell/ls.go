package shell

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/msg"
)

const blockBytes = 4096

// programPaths would hold the installed programs, which have no files here.
const programPaths = "/bin /usr/bin /usr/local/bin"

// entry is a line of ls.
type entry struct {
	name        string
	size        int64
	at          sim.Time
	isDirectory bool
	digest      uint64
}

// entry describes a path. A directory is as new as the newest file in it.
func (h *Host) entry(name, full string) entry {
	e := entry{name: name, size: blockBytes, isDirectory: !h.isFile(full)}
	if h.Answer == nil {
		return e
	}
	for _, f := range h.Answer.Files {
		if f.Path == full {
			e.size, e.digest = f.Size, f.Digest
		}
		if f.Path == full || strings.HasPrefix(f.Path, full+"/") {
			e.at = max(e.at, f.At)
		}
	}
	return e
}

// ls prints one name a line, as the real one does into a pipe.
func (f *fileCommand) ls(names []string) bool {
	if len(names) == 0 {
		names = []string{"."}
	}
	var files, directories []entry
	contents := map[string][]entry{}
	ended := f.each(names, func(name, full string, h *Host) bool {
		switch {
		case f.context.Home == "" && strings.HasPrefix(full, "/etc/") && !h.isFile(full) && len(h.children(full)) == 0:
			f.refuse(&unsupported.Error{What: "the file " + name, Instead: "Certificates and manifests are not needed here."})
		case !h.isFile(full) && !h.isDirectory(full) && isWithinAny(full, systemPaths+" "+programPaths):
			f.refuse(systemFile(name))
		case !h.isFile(full) && !h.isDirectory(full):
			f.fail("cannot access '" + name + "': " + noSuchFile)
			f.exit = 2
		case h.isFile(full) || f.has("d"):
			files = append(files, h.entry(name, full))
		default:
			directories, contents[name] = append(directories, h.entry(name, full)), nil
			for _, child := range append([]string{".", ".."}, h.children(full)...) {
				if child[0] != '.' || f.has("a") || f.has("A") && strings.Trim(child, ".") != "" {
					contents[name] = append(contents[name], h.entry(child, path.Join(full, child)))
				}
			}
		}
		return true
	})
	if !ended || f.abandoned != 0 {
		return ended
	}
	f.printEntries(files)
	for i, d := range f.sorted(directories) {
		if i > 0 || len(files) > 0 {
			f.out.WriteString("\n")
		}
		if len(names) > 1 {
			f.out.WriteString(d.name + ":\n")
		}
		if f.has("l") {
			var total int64
			for _, e := range contents[d.name] {
				total += (e.size + blockBytes - 1) / blockBytes * blockBytes
			}
			f.out.WriteString("total " + f.size(total, 1<<10) + "\n")
		}
		f.printEntries(contents[d.name])
	}
	return true
}

func (f *fileCommand) sorted(list []entry) []entry {
	order.Stable(list, func(a, b entry) int {
		if f.has("t") && a.at != b.at {
			return cmp.Compare(b.at, a.at)
		}
		return strings.Compare(a.name, b.name)
	})
	if f.has("r") {
		slices.Reverse(list)
	}
	return list
}

func (f *fileCommand) size(bytes, unit int64) string {
	if f.has("h") && bytes >= 1<<10 {
		return humanSize(bytes)
	}
	return strconv.FormatInt(bytes/unit, 10)
}

func (f *fileCommand) printEntries(list []entry) {
	if f.has("l") {
		f.addNote(msg.New("Files have no real owners or permissions here"))
	}
	width := 0
	for _, e := range list {
		width = max(width, len(f.size(e.size, 1)))
	}
	for _, e := range f.sorted(list) {
		if f.has("l") {
			mode := "-rw------- 1"
			if e.isDirectory {
				mode = "drwx------ 2"
			}
			fmt.Fprintf(f.out, "%s root root %*s %s ", mode, width, f.size(e.size, 1),
				strings.TrimSpace(Date("%b %d %H:%M", e.at)))
		}
		f.out.WriteString(f.bounded(e.name) + "\n")
	}
}

// checksums prints a digest of each backup. It is made up, but equal files have equal digests.
func (f *fileCommand) checksums(names []string) bool {
	refusal := &unsupported.Error{What: "sha256sum of anything but a backup", Instead: "Use: sha256sum backup.db"}
	if len(names) == 0 {
		f.refuse(refusal)
	}
	return f.each(names, func(name, full string, h *Host) bool {
		switch digest := h.entry(name, full).digest; {
		case h.isDirectory(full):
			return f.fail(name + ": Is a directory")
		case !h.isFile(full):
			return f.fail(name + ": " + noSuchFile)
		case digest == 0:
			f.refuse(refusal)
		default:
			f.out.WriteString(hexDigest(digest, 0) + "  " + name + "\n")
		}
		return true
	})
}
