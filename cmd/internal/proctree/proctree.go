// Package proctree signals a program together with the processes that it has started.
//
// A wrapper such as `go run`, make or a shell often dies of a signal without passing it on. The usual remedy is to give
// the program a process group of its own. But then it could not read the terminal, and would miss Ctrl+C, Ctrl+Z and a
// SIGKILL that is sent to our group. So this package follows the parent of each process instead, which finds all but
// those whose parents have already exited, such as daemons.
package proctree

import (
	"os"
	"slices"
	"time"
)

// process is a row of the system's list of processes.
type process struct {
	id, parent int
	started    string // tells it apart from a later process with the same ID
}

// Tree is a program, and those of its descendants that have been signaled.
type Tree struct {
	root        *os.Process
	descendants []process // each after its parent
}

// Of returns the tree of a child process.
func Of(root *os.Process) *Tree { return &Tree{root: root} }

// Signal sends a signal to the program and its descendants. The program must not have been waited for long ago, or its
// ID may be another's by now.
func (t *Tree) Signal(s os.Signal) {
	// This comes first, because a process loses its place in the tree when its parent exits.
	t.descendants = family(list(), t.root.Pid, t.descendants)
	signalRoot(t.root, s)
	t.signalDescendants(s)
}

func (t *Tree) signalDescendants(s os.Signal) {
	for _, p := range t.descendants {
		found, err := os.FindProcess(p.id)
		if err == nil {
			_ = found.Signal(s) // It may have exited.
			_ = found.Release()
		}
	}
}

// pollInterval is how often Finish looks. Only a parent can wait for a process.
const pollInterval = 50 * time.Millisecond

// Finish is for after the program has exited. It waits for the descendants that were signaled, kills those that still
// run after a grace period, and returns how many those were.
func (t *Tree) Finish(grace time.Duration) (killed int) {
	const noRoot = -1
	deadline := time.Now().Add(grace)
	for len(t.descendants) > 0 {
		t.descendants = family(list(), noRoot, t.descendants)
		if !time.Now().Before(deadline) {
			t.signalDescendants(os.Kill)
			return len(t.descendants)
		}
		time.Sleep(pollInterval)
	}
	return 0
}

// family returns the known processes that still run, and all descendants of those and of the root.
func family(running []process, root int, known []process) (members []process) {
	isMember := map[int]bool{root: true}
	add := func(p process) {
		if !isMember[p.id] {
			isMember[p.id] = true
			members = append(members, p)
		}
	}

	children := map[int][]process{}
	for _, p := range running {
		children[p.parent] = append(children[p.parent], p)
	}
	for _, k := range known {
		if slices.ContainsFunc(running, func(p process) bool { return p.id == k.id && p.started == k.started }) {
			add(k)
		}
	}
	for _, p := range children[root] {
		add(p)
	}
	for i := 0; i < len(members); i++ {
		for _, p := range children[members[i].id] {
			add(p)
		}
	}
	return members
}
