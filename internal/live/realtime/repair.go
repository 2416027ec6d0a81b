package realtime

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/live/repair"
)

// RepairVerb describes the one command that only a real-time cluster has.
var RepairVerb = script.Verb{Name: "repair", Usage: "repair", Examples: []string{"repair", "at 30s repair"},
	Help: "In etcdscope cluster, ends every fault, like Repair all on the page. It succeeds even if there is none."}

// repairAll never reaches the world, which gets the commands that it stands for. So a recording has only commands that
// the page and earlier releases know. It embeds a command because no other package can declare one.
type repairAll struct{ script.Heal }

func (repairAll) String() string { return RepairVerb.Name }

var repairLine = regexp.MustCompile(`^(\s*(?:at\s+\S+\s+)?)repair\s*(?:\s#.*)?$`)

// Parse reads a script that may have repair lines.
//
// It takes a line for one only if the script language has rejected it, because the same word in a here-document is
// just text. It then has that line parsed as heal, and exchanges the command.
func Parse(text string) ([]script.Statement, error) {
	text, err := script.Decode(text)
	if err != nil {
		return nil, err
	}
	lines := strings.Split(text, "\n")
	isRepair := map[int]bool{} // by line number

	for {
		list, err := shell.Script(strings.Join(lines, "\n"))
		mistakes, _ := errors.AsType[script.Errors](err)
		known := len(isRepair)
		for _, m := range mistakes {
			line := &lines[min(m.Line, len(lines))-1]
			if repairLine.MatchString(*line) {
				*line = repairLine.ReplaceAllString(*line, "${1}heal")
				isRepair[m.Line] = true
			}
		}
		if len(isRepair) == known { // Otherwise there may be more, beyond the limit on mistakes.
			return withRepairs(list, isRepair), err
		}
	}
}

func withRepairs(list []script.Statement, isRepair map[int]bool) []script.Statement {
	for i, s := range list {
		if !isRepair[s.Where().Line] {
			continue
		}
		switch s := s.(type) {
		case script.Do:
			list[i] = script.Do{Pos: s.Pos, Command: repairAll{}}
		case script.At:
			list[i] = script.At{Pos: s.Pos, At: s.At, Command: repairAll{}}
		}
	}
	return list
}

// Repair ends every fault, and reports whether there was one.
func (c *Cluster) Repair() (hadFault bool, err error) {
	stopped := c.await(func() {
		hadFault = c.hasFault()
		err = c.repair()
	})
	return hadFault, errors.Join(stopped, err)
}

func (c *Cluster) hasFault() bool {
	return len(repair.Commands(c.world)) > 0 || repair.Stopping(c.world) != 0
}

// repair goes on after a command that is refused, so that as little as possible stays broken.
func (c *Cluster) repair() error {
	c.leaving |= repair.Stopping(c.world)
	var refusals []error
	for _, command := range repair.Commands(c.world) {
		if err := c.do(command); err != nil {
			refusals = append(refusals, fmt.Errorf("%v: %w", command, err))
		}
	}
	return errors.Join(refusals...)
}

// restartLeavers finishes a repair that came while members were shutting down.
func (c *Cluster) restartLeavers() {
	if c.leaving == 0 {
		return
	}
	exited := c.leaving &^ repair.Stopping(c.world)
	c.leaving &^= exited
	for i := range c.world.Members() {
		if exited&sim.Member(i+1).Bit() != 0 {
			_ = c.do(script.Restart{Member: script.MemberName(i + 1)}) // A script may have started it first.
		}
	}
}
