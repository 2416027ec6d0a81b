// Package runbook holds the commands that we tell people to run on a real cluster. The guide and Diagnose both show
// them from here, and test/oracle/runbook runs the same text against real etcd and in the simulator.
//
// A Block is something to paste into bash. A Recipe is a sequence of blocks with instructions.
//
// To add a command:
//
//  1. Add a block to the blocks directory. One that takes several steps stops at the first failure, starts with a
//     backup if it destroys anything, and ends with a check. It must be safe to paste again.
//  2. Name it in a recipe, in a cause's checks or in a page of the guide (see "Code" in guide/README.md). A block that
//     reverses a recipe belongs in its Undo, never among its steps.
//  3. In test/oracle/runbook, put a cluster into the state that the block is for, run it and check the outcome. If it
//     cannot run there, begin it with "follows PROGRAM URL", and readers are told that it is untested. A new recipe
//     also needs an entry in scenarios in test/oracle/runbook/repeat_test.go, and recorded output (see
//     guide/README.md).
//  4. Run `make runbook ALL=1 ONLY=TestName`. It needs Linux with user namespaces, and names any program that is
//     missing. The first run compiles the Kubernetes API server, and prints nothing for many minutes.
package runbook

import (
	"embed"
	"maps"
	"slices"
	"strings"
	"sync"
)

// Block is some commands to paste into bash on a member's host.
type Block struct {
	Name string
	Text string // without a final newline

	// Follows is empty unless the tests cannot run the block. It then lists the documentation that the block follows.
	Follows []Manual
}

// Manual is the documentation of a program.
type Manual struct{ Program, URL string }

// In these files, a line "-- NAME --" begins a block, which may start with lines "follows PROGRAM URL".
//
//go:embed blocks/*.txt
var files embed.FS

var blocks = sync.OnceValue(func() map[string]Block {
	all := map[string]Block{}
	entries, _ := files.ReadDir("blocks") // It is embedded.
	for _, entry := range entries {
		content, _ := files.ReadFile("blocks/" + entry.Name())
		for _, b := range parseBlocks(string(content)) {
			all[b.Name] = b
		}
	}
	return all
})

func parseBlocks(text string) []Block {
	text = strings.ReplaceAll(text, "\r\n", "\n")
	var list []Block
	for _, section := range strings.Split(text, "\n-- ")[1:] {
		name, body, _ := strings.Cut(section, " --\n")
		b := Block{Name: name}
		for line := range strings.Lines(body) {
			if words := strings.Fields(line); len(words) == 3 && words[0] == "follows" {
				b.Follows = append(b.Follows, Manual{words[1], words[2]})
			} else {
				b.Text += line
			}
		}
		b.Text = strings.TrimSuffix(b.Text, "\n")
		list = append(list, b)
	}
	return list
}

// Names returns the names of all blocks, sorted.
func Names() []string { return slices.Sorted(maps.Keys(blocks())) }

// Join returns the named blocks as one. It panics if one does not exist, so names from a file need checking first.
func Join(names ...string) Block {
	var texts []string
	var follows []Manual
	for _, name := range names {
		b, found := blocks()[name]
		if !found {
			panic("runbook: there is no block " + name)
		}
		texts = append(texts, b.Text)
		for _, m := range b.Follows {
			if !slices.Contains(follows, m) {
				follows = append(follows, m)
			}
		}
	}
	return Block{Name: strings.Join(names, ","), Text: strings.Join(texts, "\n"), Follows: follows}
}
