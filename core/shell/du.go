package shell

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
)

// usage is a command line of du.
type usage struct {
	depth    int   // of the deepest directory to print
	unit     int64 // 0: for people
	all      bool
	apparent bool
	files    []probe.File
	out      *strings.Builder
}

func (c *carrier) du(args []string, s streams) bool {
	u, total := usage{depth: 1 << 10, unit: 1 << 10, out: s.out}, false
	var names []string
	for _, a := range arguments(args, "-d --max-depth") {
		depth, err := strconv.Atoi(a.value)
		switch {
		case a.flag == "":
			names = append(names, a.value)
		case a.is("-s --summarize"):
			u.depth = 0
		case a.is("-d --max-depth") && err == nil:
			u.depth = depth
		case a.is("-h --human-readable"):
			u.unit = 0
		case a.is("-m"):
			u.unit = 1 << 20
		case a.is("-b --bytes"):
			u.unit, u.apparent = 1, true
		case a.is("-a --all"):
			u.all = true
		case a.is("-c --total"):
			total = true
		case !a.is("-k -x"):
			return c.refuseFlag("du", a)
		}
	}
	if len(names) == 0 {
		names = []string{"."}
	}
	sum, exit := int64(0), 0
	for _, name := range names {
		parent, isPattern := strings.CutSuffix(name, "*")
		full := c.absolute(parent)
		a := c.ask(probe.Question{Topic: probe.Files, Path: full})
		if a == nil {
			return false
		}
		u.files = a.Files
		switch children := u.children(full); {
		case len(children) == 0 && u.sizeOf(full) < 0:
			exit = 1
			s.err.WriteString("du: cannot access '" + name + "': No such file or directory\n")
		case isPattern:
			for _, child := range children {
				sum += u.walk(path.Join(full, child), parent+child, 0)
			}
		default:
			sum += u.walk(full, name, 0)
		}
	}
	if c.status = exit; total {
		u.print(sum, "total")
	}
	return true
}

// sizeOf returns the size of a file, or -1 if the path is not one.
func (u *usage) sizeOf(name string) int64 {
	if i := slices.IndexFunc(u.files, func(f probe.File) bool { return f.Path == name }); i >= 0 {
		return u.files[i].Size
	}
	return -1
}

func (u *usage) children(dir string) (names []string) {
	for _, f := range u.files {
		if rest, ok := strings.CutPrefix(f.Path, strings.TrimSuffix(dir, "/")+"/"); ok {
			if name, _, _ := strings.Cut(rest, "/"); !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// walk prints a path after what is in it, and returns its size.
func (u *usage) walk(full, shown string, depth int) (size int64) {
	const block = 4096
	size = u.sizeOf(full)
	isFile := size >= 0
	if !isFile {
		size = block
		for _, child := range u.children(full) {
			size += u.walk(path.Join(full, child), strings.TrimSuffix(shown, "/")+"/"+child, depth+1)
		}
	} else if !u.apparent {
		size = (size + block - 1) / block * block
	}
	if depth == 0 || depth <= u.depth && (u.all || !isFile) {
		u.print(size, shown)
	}
	return size
}

// print rounds up, as du does.
func (u *usage) print(size int64, name string) {
	unit, suffix := cmp.Or(u.unit, 1<<10), ""
	if u.unit == 0 {
		for suffix = "KMGT"; size > 1023*unit; suffix = suffix[1:] {
			unit <<= 10
		}
		suffix = suffix[:1]
	}
	if tenths := (10*size + unit - 1) / unit; u.unit == 0 && tenths < 100 {
		fmt.Fprintf(u.out, "%d.%d%s\t%s\n", tenths/10, tenths%10, suffix, name)
	} else {
		fmt.Fprintf(u.out, "%d%s\t%s\n", (size+unit-1)/unit, suffix, name)
	}
}
