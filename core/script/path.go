package script

import (
	"path"
	"strings"
)

// AbsolutePath resolves a file name against a working directory. All machines share one file system, whose root is both
// the home directory and the initial working directory, so backup.db, ./backup.db and ~/backup.db are one file.
func AbsolutePath(dir, name string) string {
	if name == "~" || strings.HasPrefix(name, "~/") {
		name = "/" + name[1:]
	}
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join("/", dir, name)
}

// SamePath reports whether two names lead to the same file from the initial working directory.
func SamePath(a, b string) bool { return a == b || AbsolutePath("", a) == AbsolutePath("", b) }
