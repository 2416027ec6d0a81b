package files

import (
	"strings"
	"testing"
)

func TestATreeMayBeExactlyAtEachLimit(t *testing.T) {
	for _, c := range []struct {
		name  string
		limit int
		with  func(n int) Tree
	}{
		{"directories", dirsMost, func(n int) Tree { return Tree{Dirs: make([]string, n)} }},
		{"members", membersMost, func(n int) Tree { return Tree{Members: make([]Member, n)} }},
		{"backups", BackupsMost, func(n int) Tree { return Tree{Backups: make([]Backup, n)} }},
		{"text files", textsMost, func(n int) Tree { return Tree{Texts: make([]Text, n)} }},
		{"bytes in a path", pathMost, func(n int) Tree { return Tree{Dirs: []string{strings.Repeat("a", n)}} }},
		{"bytes in a file", textBytesMost, func(n int) Tree {
			return Tree{Texts: []Text{{Content: strings.Repeat("a", n)}}}
		}},
		{"bytes in a run", runBytesMost, func(n int) Tree {
			return Tree{Texts: []Text{{Content: "a"}}, bytesElsewhere: n - 1}
		}},
	} {
		if full := c.with(c.limit); full.Excess() != nil {
			t.Errorf("%d %s are refused", c.limit, c.name)
		}
		if over := c.with(c.limit + 1); over.Excess() == nil {
			t.Errorf("%d %s are accepted", c.limit+1, c.name)
		}
	}
}
