package shell

import (
	"fmt"
	"path"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
)

const kibibyte, mebibyte = 1 << 10, 1 << 20

// usage is a command line of du.
type usage struct {
	depth    int   // of the deepest directory to print
	unit     int64 // 0: for people
	all      bool
	apparent bool
	host     Host
	out      *strings.Builder
}

func (c *carrier) du(args []string, s streams) bool {
	const defaultDepth = 1 << 10 // in effect, no limit
	u, total := usage{depth: defaultDepth, unit: kibibyte, out: s.out}, false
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
			u.unit = mebibyte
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
		var ended bool
		u.host, ended = c.files(probe.Question{Path: full})
		if !ended {
			return false
		}
		switch children := u.host.children(full); {
		case name == "" || !u.host.isFile(full) && !u.host.isDirectory(full) || isPattern && len(children) == 0:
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
	c.status = exit
	if total {
		u.print(sum, "total")
	}
	return true
}

// walk prints a path after what is in it, and returns its size.
func (u *usage) walk(full, shown string, depth int) (size int64) {
	e := u.host.entry(shown, full)
	size, isFile := e.size, !e.isDirectory
	if !isFile {
		for _, child := range u.host.children(full) {
			size += u.walk(path.Join(full, child), strings.TrimSuffix(shown, "/")+"/"+child, depth+1)
		}
	} else if !u.apparent {
		size = (size + blockBytes - 1) / blockBytes * blockBytes
	}
	if depth == 0 || depth <= u.depth && (u.all || !isFile) {
		u.print(size, shown)
	}
	return size
}

// print rounds up, as du does.
func (u *usage) print(size int64, name string) {
	if size == 0 {
		fmt.Fprintf(u.out, "0\t%s\n", name)
	} else if u.unit == 0 {
		fmt.Fprintf(u.out, "%s\t%s\n", humanSize(size), name)
	} else {
		fmt.Fprintf(u.out, "%d\t%s\n", (size+u.unit-1)/u.unit, name)
	}
}

// humanSize writes a size as du -h and ls -h do.
func humanSize(size int64) string {
	unit, suffixes := int64(kibibyte), "KMGT"
	for ; size > (kibibyte-1)*unit; suffixes = suffixes[1:] { // Anything more would round up to 1024.
		unit *= kibibyte
	}
	if tenths := (10*size + unit - 1) / unit; tenths < 100 { // Sizes below 10 get a decimal.
		return fmt.Sprintf("%d.%d%c", tenths/10, tenths%10, suffixes[0])
	}
	return fmt.Sprintf("%d%c", (size+unit-1)/unit, suffixes[0])
}
