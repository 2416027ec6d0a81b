package shell

import (
	"cmp"
	"path"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// pathPart is dirname and basename, which work on the text of a path and don't look at any file.
func (c *carrier) pathPart(program string, args []string, s streams) {
	isPlain := len(args) > 0 && !strings.HasPrefix(args[0], "-")
	switch {
	case isPlain && program == "dirname" && len(args) == 1:
		s.out.WriteString(dirname(args[0]) + "\n")
	case isPlain && program == "basename" && len(args) == 1:
		s.out.WriteString(basename(args[0], "") + "\n")
	case isPlain && program == "basename" && len(args) == 2:
		s.out.WriteString(basename(args[0], args[1]) + "\n")
	default:
		c.refuse(&unsupported.Error{What: "this form of " + program, Instead: "Use: " + program + " PATH"})
	}
}

// dirname differs from path.Dir, which would resolve ".." and treat a final slash as the end of a directory.
func dirname(name string) string {
	dir, _ := path.Split(strings.TrimRight(name, "/"))
	top := "."
	if path.IsAbs(name) {
		top = "/"
	}
	return cmp.Or(strings.TrimRight(dir, "/"), top)
}

func basename(name, suffix string) string {
	if name == "" {
		return ""
	}
	base := path.Base(name)
	return cmp.Or(strings.TrimSuffix(base, suffix), base)
}
