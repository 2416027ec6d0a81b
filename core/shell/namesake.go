package shell

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Some Unix programs have the name of one of the simulator's commands (cut, split, timeout, watch) or of an
// abbreviation that etcdctl accepts (make, snap, w). A line that is valid for the simulator always stays its own, so
// that stored scripts keep their meaning. Any other line needs a sign of the program, or a typo in a member's name
// would be reported as a missing file.

// snapCommands are those of Ubuntu's package manager. etcdctl snapshot has none of them.
var snapCommands = [...]string{"install", "refresh", "revert", "remove", "list", "info", "services", "start", "stop",
	"restart", "logs", "get", "set", "alias"}

// isNamesake reports whether a line's words are meant for a Unix program rather than for the command of that name.
func isNamesake(argv []string) bool {
	return len(argv) > 0 && hasSignOfProgram(argv[0], argv[1:]) && !isValidCommand(argv)
}

func hasSignOfProgram(name string, args []string) bool {
	first, second := "", ""
	if len(args) > 0 {
		first = args[0]
	}
	if len(args) > 1 {
		second = args[1]
	}

	switch name {
	case "cut", "split":
		return slices.ContainsFunc(args, isFlag)
	case "timeout":
		return second != "" && strings.IndexAny(first, `$"'`) == 0
	case "watch":
		return isWatchFlag(first) || isFlag(second) && !isEtcdctlFlag(second) && Knows(first)
	case "snap":
		return slices.Contains(snapCommands[:], first)
	case "w":
		return first == ""
	}
	return name == "make"
}

// isNetworkCut tells the simulator's cut from the filter.
func isNetworkCut(argv []string) bool {
	startsWithFlag := len(argv) > 1 && strings.HasPrefix(argv[1], "-")
	return argv[0] == "cut" && !startsWithFlag && !isNamesake(argv)
}

// isFlag tells a flag from the arrows of cut n1 - n2 and cut n1 -> n2.
func isFlag(word string) bool {
	name := strings.TrimLeft(word, "-")
	return name != word && name != "" && isName(name[:1])
}

// isWatchFlag reports whether a word is a flag of the program that repeats a command.
func isWatchFlag(word string) bool {
	return slices.ContainsFunc([]string{"-n", "-d", "-t", "--interval", "--differences"},
		func(flag string) bool { return strings.HasPrefix(word, flag) })
}

// isEtcdctlFlag reports whether a flag could be one of etcdctl watch, spelled correctly or not.
func isEtcdctlFlag(flag string) bool {
	return strings.HasPrefix(flag, "--") || strings.HasPrefix(flag, "-w") || flag == "-i"
}

func isValidCommand(argv []string) bool {
	r, err := script.ParseLine(strings.Join(argv, " "))
	return err == nil && r.Refusal == nil
}

// beforeComment returns the words of a line up to the # that starts a comment.
func beforeComment(line string) []string {
	words := strings.Fields(line)
	n := slices.IndexFunc(words, func(word string) bool { return word[0] == '#' })
	if n < 0 {
		return words
	}
	return words[:n]
}

// absentNamesake returns the refusal of a namesake that is not simulated, or nil.
func absentNamesake(argv []string) *unsupported.Error {
	refusal := &unsupported.Error{What: argv[0]}
	switch argv[0] {
	case "split":
		refusal.What = "splitting a file"
		refusal.Instead = msg.Mark("Select its lines with head, tail or sed.")
	case "make", "snap":
		refusal.Instead = msg.Mark("etcdctl, etcdutl and kubectl are already installed.")
	case "w":
		refusal.Instead = msg.Mark("Leave the line out.")
	default:
		return nil
	}
	if !isNamesake(argv) {
		return nil
	}
	return refusal
}
