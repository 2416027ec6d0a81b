package shell

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Which command is meant, whatever stands in front of it.

// kind is what stands in the place of a command.
type kind uint8

const (
	unknown   kind = iota
	tool           // etcdctl, etcdutl
	language       // a command of the language, such as crash n1, or put without etcdctl
	filtered       // grep, cut …
	builtin        // echo, export …
	texted         // sh -c TEXT
	nothing        // only what is ignored, such as sudo or chown
	refused        // known, and not simulated
	listing        // docker ps, crictl ps
	metric         // the name of a metric
	located        // command -v NAME
	operated       // curl, journalctl, kubectl logs and the like
	login          // ssh without a command
	scripted       // bash FILE, ./FILE
	rootLogin      // sudo -i
)

// meant is a command without what stood in front of it.
type meant struct {
	kind  kind
	argv  []string
	env   Vars // set for it alone
	notes []msg.Text

	within sim.Time // how long a tool may take; 0: as long as it does
	killed bool     // it is ended by SIGKILL then

	shorthand string // the first word, if it is a command of the language or leaves out etcdctl
	container *container
	refusal   *unsupported.Error
}

// wrappers are commands that carry out the rest of the line, with their flags that take a value.
var wrappers = [...]struct{ name, values, note string }{
	{"sudo", "-u -g -h -p -U --user --group --host", msg.Mark("sudo was ignored, because you are already root")},
	{"doas", "-u", msg.Mark("doas was ignored, because you are already root")},
	{"env", "", ""},
	{"command", "", ""},
	{"exec", "", ""},
	{"nohup", "", msg.Mark("nohup was ignored")},
	{"time", "", msg.Mark("time was ignored. To see how long a request took, select it in the events")},
	{"nice", "-n", msg.Mark("nice was ignored")},
	{"stdbuf", "-i -o -e", msg.Mark("stdbuf was ignored")},
	{"watch", "-n -d --interval", ""}, // only in front of a tool: etcdctl's own watch is another
}

// find returns what a line of arguments means.
func find(argv []string, piped bool) meant {
	m := meant{argv: argv}
	for range depthMost {
		if !m.unwrap(piped) {
			break
		}
	}
	switch {
	case m.kind != unknown:
	case len(m.argv) == 0:
		m.kind = nothing
	default:
		m.kind = m.which(piped)
	}
	if m.within > 0 && m.kind == builtin && strings.Contains(" sleep xargs wait source . ", " "+m.argv[0]+" ") {
		m.kind, m.refusal = refused, timeoutAround(m.argv[0])
	}
	return m
}

func timeoutAround(what string) *unsupported.Error {
	return &unsupported.Error{What: "timeout around " + what,
		Instead: "Put timeout before each etcdctl or kubectl command."}
}

// which says what kind of command it is, and gives a tool its plain name.
func (m *meant) which(piped bool) kind {
	name := base(m.argv[0])
	switch {
	case name == "etcdctl" || name == "etcdutl" || name == "kubectl":
		if name != m.argv[0] {
			m.argv = append([]string{name}, m.argv[1:]...)
		}
		return tool
	case isShell(name):
		if _, _, ok := shellArguments(m.argv); ok || piped && readsScript(m.argv) {
			return texted
		}
		if scriptArgument(m.argv) < len(m.argv) {
			return scripted
		}
		m.refuse("an interactive "+name, "Type the commands here, or use: "+name+" FILE")
		return refused
	case isMetric(name) && len(m.argv) == 1:
		return metric
	case isOperatorProgram(name), name == "find" && !deletesOldFiles(m.argv):
		return operated
	case isBuiltin(m.argv[0]), isBuiltin(name) && strings.HasSuffix(m.argv[0], "/bin/"+name):
		m.argv = append([]string{name}, m.argv[1:]...)
		return builtin
	case findFilter(name) != nil && (piped || !isNetworkCut(m.argv)):
		m.argv = append([]string{name}, m.argv[1:]...)
		return filtered
	}
	m.refusal = absentNamesake(m.argv)
	if m.refusal != nil {
		return refused
	}
	if name := script.ToolOf(m.argv); name != "" {
		m.shorthand, m.argv = m.argv[0], append([]string{name}, m.argv...)
		return tool
	}
	if script.IsCommand(m.argv[0]) {
		m.shorthand = m.argv[0]
		return language
	}
	if strings.Contains(idle, " "+name+" ") || name == "find" && deletesOldFiles(m.argv) {
		return nothing
	}
	if m.refusal = absent(name); m.refusal != nil {
		return refused
	}
	if strings.Contains(m.argv[0], "/") {
		return scripted
	}
	return unknown
}

// Knows reports whether the shell runs a program, or refuses it by name. The simulator's own commands don't count.
func Knows(program string) bool {
	m := find([]string{program, "-"}, true)
	return m.kind != unknown && m.shorthand == "" || absent(program) != nil
}

// deletesOldFiles reports whether find only deletes files that are days old, as backup scripts do. A run has none.
func deletesOldFiles(argv []string) bool {
	i := slices.Index(argv, "-mtime")
	return slices.Contains(argv, "-delete") && i > 0 && i+1 < len(argv) &&
		(strings.HasPrefix(argv[i+1], "+") || argv[i+1] == open)
}

// base returns the name of a program without its path.
func base(path string) string {
	return strings.TrimSuffix(path[strings.LastIndexAny(path, `/\`)+1:], ".exe")
}

// unwrap takes one thing off the front. It reports whether there was one.
func (m *meant) unwrap(piped bool) bool {
	if len(m.argv) == 0 {
		return false
	}
	name := base(m.argv[0])
	if isRootLogin(m.argv) && !piped {
		m.kind = rootLogin
		return false
	}
	if name == "which" {
		m.kind = located
		m.argv = m.argv[1:]
		return false
	}
	if name == "command" && len(m.argv) == 3 && m.argv[1] == "-v" {
		m.kind, m.argv = located, m.argv[2:]
		return false
	}
	if name == "env" && len(m.argv) == 1 {
		return false
	}
	if name == "env" && strings.HasPrefix(m.argv[1], "-") {
		m.refuse("this form of env", "Use: env [NAME=VALUE COMMAND]")
		return false
	}
	for _, w := range wrappers {
		if w.name == name {
			return m.wrapped(w.values, w.note)
		}
	}
	if name == "timeout" && len(m.argv) > 2 {
		n := flagsEnd(m.argv, 1, "-s -k --signal --kill-after")
		if t, ok := interval(m.argv[min(n, len(m.argv)-1)]); ok {
			m.killed = kills(m.argv[1:n])
			m.within, m.argv = t, m.argv[min(n+1, len(m.argv)):]
			return true
		}
	}
	if name == "ssh" {
		return m.ssh(piped)
	}
	return m.contained(name)
}

// kills reports whether flags of timeout ask for SIGKILL, in one of the ways to write it.
func kills(flags []string) bool {
	short := strings.NewReplacer("--signal ", "-s", "--signal=", "-s", "-s ", "-s", "SIG", "")
	for f := range strings.FieldsSeq(short.Replace(strings.Join(flags, " "))) {
		if f == "-sKILL" || f == "-s9" {
			return true
		}
	}
	return false
}

func (m *meant) addNote(text msg.Text) {
	if !text.IsZero() {
		m.notes = append(m.notes, text)
	}
}

// wrapped takes off a wrapper with its flags and environment.
func (m *meant) wrapped(values, note string) bool {
	n := flagsEnd(m.argv, 1, values)
	env := m.env
	for ; n < len(m.argv); n++ {
		name, value, ok := strings.Cut(m.argv[n], "=")
		if !ok || !isName(name) {
			break
		}
		env = env.With(Var{name, value, true})
	}
	if m.argv[0] == "watch" {
		program, _, quoted := strings.Cut(strings.Join(m.argv[n:min(n+1, len(m.argv))], ""), " ")
		line := strings.TrimPrefix(strings.Join(m.argv[n:], " "), "sudo ")
		repeats := slices.ContainsFunc([]string{"crictl ps", "docker ps", "systemctl ", "kubectl ", "k get "},
			func(command string) bool { return strings.HasPrefix(line, command) })
		if base(program) != "etcdctl" && program != "kubectl" && !repeats && !isNamesake(m.argv) {
			return false
		}
		if quoted {
			m.refuse("repeating a command with watch", "Run the command by itself, or in a loop with sleep.")
			return false
		}
		note = msg.Mark("watch was ignored, so the command ran once. The views update by themselves")
	}
	m.env, m.argv = env, m.argv[n:]
	m.addNote(msg.Marked(note))
	return true
}

// flagsEnd returns where the flags end that begin at a position. values are those that take the next word, too.
func flagsEnd(argv []string, n int, values string) int {
	for ; n < len(argv) && len(argv[n]) > 1 && argv[n][0] == '-' && argv[n] != "--"; n++ {
		for v := range strings.FieldsSeq(values) {
			if v == argv[n] {
				n++
				break
			}
		}
	}
	return min(n, len(argv))
}

// Environment returns what a command sees of the variables: those that are exported, as NAME=VALUE.
func (vs Vars) Environment() (env []string) {
	for _, v := range vs {
		if v.Exported && !strings.HasPrefix(v.Name, hiddenPrefix) && !strings.HasPrefix(v.Name, outerPrefix) {
			env = append(env, v.Name+"="+v.Value)
		}
	}
	return env
}
