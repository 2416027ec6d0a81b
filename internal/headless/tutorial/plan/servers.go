package plan

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// The etcd processes that a page starts itself.

// servers counts them, and reports whether the page needs a cluster before that.
func (s *survey) servers() (count int, usedEarlier bool) {
	const many = 9
	writesUnit := s.writesUnit()
	for _, c := range s.commands {
		for _, call := range c.Calls {
			switch {
			case startsServer(call.Words) && call.InLoop, startsProcfile(call.Words):
				count += many
			case startsServer(call.Words), runsContainer(call.Words):
				count++
			case startsUnit(call.Words) && writesUnit: // Starting it again does not make another member.
				count = max(count, 1)
			}
		}
		usedEarlier = usedEarlier || count == 0 && anyCall(c.runs, needsCluster)
	}
	return count, usedEarlier
}

func (s *survey) writesUnit() bool {
	isUnit := func(file string) bool { return path.Base(file) == "etcd.service" }
	for _, c := range s.commands {
		for _, call := range c.runs {
			shows := call.Is("cat") && isUnit(call.Operands().At(0))
			if shows || slices.ContainsFunc(madeFiles(call), isUnit) && !isAny(call.Words, "cp", "mv") {
				return true
			}
		}
	}
	return false
}

// obstacle returns why the page's servers cannot be run on empty machines, or nothing if they can.
func (s *survey) obstacle(servers int, usedEarlier bool) msg.Text {
	const mostBlanks = 2
	isTemplate := func(c surveyed) bool { return startsServer(c.First().Words) && c.unset > mostBlanks }
	remapsPorts := func(c surveyed) bool {
		container, found := findContainer(c.Syntax)
		return found && container.remapped
	}
	switch size := s.largestCluster(); {
	case servers == 0 && s.has(isComposeUp):
		return msg.New("it needs Docker Compose")
	case servers == 0:
		return msg.Text{}
	case slices.ContainsFunc(s.commands, remapsPorts):
		return msg.New("it needs Docker's port mapping")
	case slices.ContainsFunc(s.commands, isTemplate):
		return msg.New("its etcd line has variables that nothing sets")
	case !usedEarlier && servers < size:
		return msg.New("the page starts only %d of its %d members", servers, size)
	case usedEarlier && s.hasWritten(isKubectl):
		return msg.New("the page needs a Kubernetes cluster first")
	}
	return msg.Text{}
}

// startsServerAfter reports whether the page has an etcd line after a place in it.
func (s *survey) startsServerAfter(block, line int) bool {
	return slices.ContainsFunc(s.commands, func(c surveyed) bool {
		isLater := c.block > block || c.block == block && c.Line >= line
		return isLater && anyCall(c.runs, startsServer)
	})
}

// IsPeerOf reports whether two steps start different members of one cluster, which have to run side by side.
func (s *Step) IsPeerOf(other *Step) bool {
	if len(s.Calls) == 0 || len(other.Calls) == 0 {
		return false
	}
	a, b := s.Calls[len(s.Calls)-1], other.Calls[len(other.Calls)-1]
	cluster := a.Flag("--initial-cluster")
	return strings.Contains(cluster, ",") && cluster == b.Flag("--initial-cluster") && a.Flag("--name") != b.Flag("--name")
}
