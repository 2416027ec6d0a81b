package tutorial

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// repairs undo what editors and blog engines do to commands. Each would make the command fail in a real terminal.
var repairs = []struct {
	find        func() *regexp.Regexp
	replacement string
	mistake     string
}{
	{lazy.Regexp("\u00a0"), " ", msg.Mark("non-breaking spaces")},
	{lazy.Regexp(`\\[ \t]+(?:#.*)?\n`), "\\\n", msg.Mark("a space or a comment after a backslash")},
	{lazy.Regexp(`\s+\\$`), "", msg.Mark("a backslash at its end")},
	{lazy.Regexp(`([^\\\s])[ \t]*\n([ \t]*--[a-z])`), "$1 \\\n$2", msg.Mark("a missing backslash")},
	{lazy.Regexp(`(\s)[–—]-?([a-z]{2})`), "$1--$2", msg.Mark("a typographic dash")},
	{lazy.Regexp(`([\s=(])[“”]([^"“”\n]*)[“”]`), `$1"$2"`, msg.Mark("typographic quotes")},
}

// repair returns a command as its author meant it, and why it would not have worked as it was.
func repair(command string) (string, []msg.Text) {
	var mistakes []msg.Text
	for _, r := range repairs {
		before := command
		for _, at := range slices.Backward(r.find().FindAllStringIndex(before, -1)) {
			if !codeblock.IsText(before, at[1]-1) {
				fixed := r.find().ReplaceAllString(before[at[0]:at[1]], r.replacement)
				command = command[:at[0]] + fixed + command[at[1]:]
			}
		}
		if command != before {
			mistakes = append(mistakes,
				msg.New("A real shell would not run this as it is written, because of %v", msg.Marked(r.mistake)))
		}
	}
	return command, mistakes
}

// clientFlags are those of etcdctl that etcdutl does not have.
var clientFlags = []string{"--endpoints", "--cacert", "--cert", "--key", "--user"}

// modernize gives etcdutl the commands that etcdctl had until 3.5, and that most pages on backups still use.
func modernize(command string) (string, []msg.Text) {
	call := codeblock.Etcdctl(command)
	verb := call.At(call.Index("snapshot") + 1)
	moved := "snapshot " + verb
	if call.Has("defrag") && call.Flag("--data-dir") != "" {
		moved = "defrag --data-dir"
	} else if !call.Has("snapshot") || verb != "restore" && verb != "status" {
		return command, nil
	}

	_, others := splitClientFlags(command, call)
	command = command[:call[0].Start] + "etcdutl " + strings.Join(others, " ")
	return command, []msg.Text{msg.New("Since etcd 3.6, %s needs etcdutl and not etcdctl", moved)}
}

// splitClientFlags separates the clientFlags and their values from etcdctl's other arguments, all as they are written.
func splitClientFlags(command string, call codeblock.Words) (client, others []string) {
	for i := 1; i < len(call); i++ {
		name, _, _ := strings.Cut(call[i].Text, "=")
		written := command[call[i].Start:call[i].End]
		if slices.Contains(clientFlags, name) || slices.Contains(clientFlags, call[i-1].Text) {
			client = append(client, written)
		} else {
			others = append(others, written)
		}
	}
	return client, others
}

// synonyms are other ways to say something that the shell has.
var synonyms = []struct {
	find        func() *regexp.Regexp
	replacement string
}{
	{lazy.Regexp(`^(?:sudo +)?service +etcd +(\w+)`), "systemctl $1 etcd"},
	{lazy.Regexp(`\bhostname +--ip-address\b`), "hostname -i"},
	{lazy.Regexp(`^(?:less|more) `), "cat "},
	// What head reads counts toward the shell's limit on text, which is too low for filling a quota.
	{lazy.Regexp(`\bhead +-c *(\d+[kKM]?) +(?:< *)?(/dev/(?:u?random|zero))\b`), "dd if=$2 bs=$1 count=1 status=none"},
}

// wrapper matches a function that only passes its arguments on, and so can be an alias.
var wrapper = lazy.Regexp(`^(?:function +)?([\w-]+) *\(\) *\{\s*((?:[^;\n'$]|\$[^@*\d])+?)\s*"?\$[@*]"?[;\s]*\}$`)

// simplify rewrites a command into a form that is simulated. That includes the chain in etcd's release notes, which
// tidies up before it runs a container.
func simplify(command string) string {
	commands := codeblock.Split(command)
	if last := len(commands) - 1; last > 0 && strings.Contains(command, "&&") && !strings.HasPrefix(command, "for ") {
		if _, found := readContainer(command, commands[last]); found {
			return command[commands[last][0].Start:]
		}
	}
	if m := wrapper().FindStringSubmatch(strings.ReplaceAll(command, "\\\n", " ")); m != nil {
		return "alias " + m[1] + "='" + m[2] + "'"
	}
	for _, s := range synonyms {
		command = s.find().ReplaceAllString(command, s.replacement)
	}
	return command
}
