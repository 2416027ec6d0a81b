package lesson

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
)

// Scene is one step of a directed lesson. It runs the same script for everyone, so the run is the tested one.
type Scene struct {
	View     string // a view and its options, as for a figure; "": that of the step before
	Target   string // the ID of the shape that the learner clicks to take the step
	Point    string // the IDs of the shapes that its result is about, separated by commas
	Script   []script.Statement
	Commands []string // the script's commands as they are written
	Line     int
}

// Directed reports whether the lesson leads through steps, instead of leaving it to the person to reach the goal.
func (f *File) Directed() bool { return len(f.Steps) > 0 }

// StartsWith reports whether console input is the step's first command.
func (s *Scene) StartsWith(input string) bool {
	plain := func(text string) string {
		list, _ := shell.Script(unprefixed(text)) // what cannot be read is no command
		if all := commands(list); len(all) > 0 {
			return strings.Replace(all[0].String(), " --client c1", "", 1)
		}
		return ""
	}
	return len(s.Commands) > 0 && plain(input) == plain(s.Commands[0])
}

// unprefixed removes "etcdctl" from a line that is also a command of the script language. Unlike a line of the shell,
// such a command does not wait for its answer, and may fail.
func unprefixed(line string) string {
	rest, is := strings.CutPrefix(strings.TrimSpace(line), "etcdctl")
	command := strings.TrimSpace(rest)
	if !is || command == rest || strings.ContainsAny(command, "|$;&") {
		return line
	}
	if _, err := script.ParseScript(command); err != nil {
		return line
	}
	return command
}

func (p *parser) scene(s part) Scene {
	step := Scene{Line: s.line - 1}
	lines := append(make([]string, s.line-1), strings.Split(s.text, "\n")...) // so that all places are those in the file
	texts := slices.Clone(lines)
	fields := map[string]*string{"view": &step.View, "target": &step.Target, "point": &step.Point}
	for i, line := range texts {
		lines[i] = unprefixed(line)
		word, rest, _ := strings.Cut(strings.Join(strings.Fields(line), " "), " ")
		if field := fields[word]; field != nil {
			*field, lines[i] = strings.TrimSpace(rest), ""
		}
	}
	var err error
	var errs script.Errors
	step.Script, err = shell.Script(strings.Join(lines, "\n"))
	if errors.As(err, &errs) {
		p.errs = append(p.errs, errs...)
	}
	for _, statement := range step.Script {
		if do, is := statement.(script.Do); is {
			written := strings.TrimSpace(texts[do.Line-1])
			if block, is := do.Command.(script.Shell); is {
				written = strings.TrimSuffix(strings.TrimSpace(block.Text), " || true")
			}
			step.Commands = append(step.Commands, written)
		}
	}
	return step
}
