package codeblock

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// What a single line is: a prompt with its command, a command without one, or something else.

var (
	// Whatever follows one of these is a command: $, user@host:~$, [root@host ~]#, bash-5.1# and the like.
	surePrompt = lazy.Regexp(`^\s*(?:\([\w.-]+\) )?(?:(?:\$|❯|PS [^>]*>|PS>|/ #|➜.{0,60}? git:\S+(?: ✗)?)(?: +|$)|` +
		`(?:\[[^\]]*@[^\]]*\] ?|` +
		`(?:[\w.-]+|I have no name!)@[\w.-]+(?:[: ][^\s$#%]* ?)?|(?:ba)?sh-[\d.]+)[$#%] *)`)
	// These also begin comments and output, so they count only before a familiar command.
	possiblePrompts = lazy.Regexp(`^\s*(?:➜ +\S+ +|(?:[\w.:~/\\-]+ ?){0,3}[$#%>➜λ] *)`)

	familiar   = lazy.Regexp(`^(?:` + Patterns.Etcd + `|` + Patterns.Related + `)`)
	lineNumber = lazy.Regexp(`^\s*(\d+)(?:[ \t]|$)`)
	forLoop    = lazy.Regexp(`^for +(?:\w+ +in\b|\(\()`)
	hasFlag    = lazy.Regexp(`^[a-z][\w.-]* (?:[a-z][\w-]* ){0,3}--?[a-z]`)
)

// cutPrompt returns a line without its prompt. A root prompt, #, counts only if rootPrompts is set.
func cutPrompt(line string, rootPrompts bool) (command string, found bool) {
	if prompt := surePrompt().FindString(line); prompt != "" {
		return line[len(prompt):], true
	}
	trimmed := strings.TrimSpace(line)
	if strings.HasPrefix(trimmed, "#") && !rootPrompts {
		return line, false
	}
	if rest, isArrow := strings.CutPrefix(trimmed, "➜"); isArrow && isFamiliar(strings.TrimSpace(rest)) {
		return strings.TrimSpace(rest), true
	}
	prompt := possiblePrompts().FindString(line)
	if prompt != "" && isFamiliar(line[len(prompt):]) && !isCommand(trimmed) {
		return line[len(prompt):], true
	}
	return line, false
}

// isFamiliar reports whether a line starts with a command that tutorials on etcd commonly have.
func isFamiliar(line string) bool {
	if line == "" || strings.ContainsAny(line[:1], "#$%>") || !isCommand(line) {
		return false
	}
	return usesEtcd().MatchString(line) || familiar().MatchString(line)
}

// callsEtcd reports whether a line is so clearly a command that it needs no prompt, even where the others have one.
func callsEtcd(line string) bool {
	if !usesEtcd().MatchString(line) || !isCommand(line) {
		return false
	}
	return slices.Contains([]string{"etcdctl", "etcdutl", "kubectl"}, Parse(line).First().Program())
}

// loneCommands are the programs that people run without arguments. Any other single word is more likely a key or value.
var loneCommands = []string{"etcd", "etcdctl", "etcdutl", "ls", "pwd", "cd", "exit", "wait", "jobs", "hostname", "env",
	"heal", "interrupt"}

// isCommand reports whether a line without a prompt starts a command.
func isCommand(line string) bool {
	if isPrinted().MatchString(line) {
		return false
	}
	s := Parse(line)
	words := s.First().Words
	switch {
	case forLoop().MatchString(line), len(words.Bare()) < len(words):
		return true
	case len(words) == 0:
		return s.HasDocument()
	}

	program := words.Program()
	switch {
	case strings.HasPrefix(words.At(0), "./"), strings.HasSuffix(program, ".sh"):
		return true
	case len(words) == 1 && len(s.Calls) == 1 && !s.HasDocument() && s.First().Writes == "" && !s.First().InLoop:
		isKey := strings.HasPrefix(line, "/") && !strings.Contains(line, "bin/")
		return slices.Contains(loneCommands, program) && !isKey
	case program == "etcd":
		return usesEtcd().MatchString(line)
	case shell.Knows(program), program == "k", strings.HasPrefix(words.At(0), "$"):
		return true
	case IsMisspelled(program):
		return true
	}
	return isSimulatorCommand(line) || hasFlag().MatchString(line)
}

// IsMisspelled reports whether a program's name is a slip of the finger for one of the tools.
func IsMisspelled(program string) bool {
	tools := []string{"etcdctl", "etcdutl", "kubectl"}
	others := []string{"kubectx", "kubelet", "etcdadm"}
	isNear := script.Near(program, tools) != "" && len(program) >= len("etcdct")
	return isNear && !slices.Contains(tools, program) && !slices.Contains(others, program)
}

// isSimulatorCommand reports whether a line is valid in the simulator's own language, such as crash n1 or put a 1.
func isSimulatorCommand(line string) bool {
	first, _, _ := strings.Cut(line, " ")
	if !script.IsCommand(first) {
		return false
	}
	if category := script.CategoryOf(first); category == script.Processes || category == script.Network {
		return true // Only the run knows the names of its members.
	}
	r, err := script.ParseLine(line)
	return err == nil && r.Refusal == nil
}

// withoutNumbers removes the line numbers that were copied along with a block.
func withoutNumbers(lines []string) []string {
	var bare []string
	for i, line := range lines {
		m := lineNumber().FindStringSubmatch(line)
		if m == nil || m[1] != strconv.Itoa(i+1) {
			return lines
		}
		bare = append(bare, line[len(m[0]):])
	}
	return bare
}

// dedent removes the indentation that all lines share.
func dedent(lines []string) []string {
	shared := -1
	for _, line := range lines {
		indent := len(line) - len(strings.TrimLeft(line, " \t"))
		if indent < len(line) && (shared < 0 || indent < shared) {
			shared = indent
		}
	}
	bare := make([]string, len(lines))
	for i, line := range lines {
		bare[i] = line[min(max(shared, 0), len(line)):]
	}
	return bare
}

// HasToolCall reports whether any line of a text is clearly a call of etcdctl, etcdutl or kubectl.
func HasToolCall(text string) bool {
	for line := range strings.Lines(text) {
		command, hasPrompt := cutPrompt(line, false)
		program, arguments, _ := strings.Cut(strings.TrimSpace(command), " ")
		if !strings.Contains(program, "=") {
			command = strings.ToLower(program) + " " + arguments // An editor may have capitalized the line.
		}
		if len(command) <= MaxBytes && callsEtcd(strings.TrimSpace(command)) || hasPrompt && IsMisspelled(program) {
			return true
		}
	}
	return false
}
