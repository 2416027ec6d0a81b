package plan

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The rules that change a command's text before anything else is decided.

var afterBackslash = msg.Mark("a space or a comment after a backslash")

// repairs undo what editors and blog engines do to commands. Each would make the command fail in a real terminal.
var repairs = []struct {
	find        func() *regexp.Regexp
	replacement string
	mistake     string
}{
	{lazy.Regexp("\u00a0"), " ", msg.Mark("non-breaking spaces")},
	{lazy.Regexp(`\\[ \t]+(?:#.*)?\n`), "\\\n", afterBackslash},
	{lazy.Regexp(`\s+\\$`), "", msg.Mark("a backslash at its end")},
	{lazy.Regexp(`([^\\\s])[ \t]*\n([ \t]*--[a-z])`), "$1 \\\n$2", msg.Mark("a missing backslash")},
	{lazy.Regexp(`(\s)[–—]-?([a-z]{2})`), "$1--$2", msg.Mark("a typographic dash")},
	{lazy.Regexp(`([\s=(])[“”]([^"“”\n]*)[“”]`), `$1"$2"`, msg.Mark("typographic quotes")},
}

func (p *Planner) correctTypography(s *Step) {
	for _, r := range repairs {
		text := s.Syntax.Text
		for _, at := range slices.Backward(r.find().FindAllStringIndex(text, -1)) {
			if !s.Syntax.IsText(at[1] - 1) {
				text = text[:at[0]] + r.find().ReplaceAllString(text[at[0]:at[1]], r.replacement) + text[at[1]:]
			}
		}
		if text != s.Syntax.Text || r.mistake == afterBackslash && s.Command.SpaceAfterBackslash {
			p.rewrite(s, text)
			s.remark(Correction,
				msg.New("A real shell would not run this as it is written, because of %v", msg.Marked(r.mistake)))
		}
	}
}

// clientFlags are those of etcdctl that etcdutl does not have.
var clientFlags = []string{"--endpoints", "--cacert", "--cert", "--key", "--user"}

// moveToEtcdutl gives etcdutl the commands that etcdctl had until 3.5, and that most pages on backups still use.
func (p *Planner) moveToEtcdutl(s *Step) {
	call := s.Syntax.Etcdctl()
	var moved string
	switch {
	case call.Is("etcdctl", "snapshot", "restore"), call.Is("etcdctl", "snapshot", "status"):
		moved = call.Operands()[:2].Join()
	case call.Is("etcdctl", "defrag") && call.Flag("--data-dir") != "":
		moved = "defrag --data-dir"
	default:
		return
	}

	_, others := splitClientFlags(s.Syntax, call)
	text := s.Syntax.Text
	p.rewrite(s, text[:call[0].Start]+"etcdutl "+strings.Join(others, " ")+text[call[len(call)-1].End:])
	s.remark(Correction, msg.New("Since etcd 3.6, %s needs etcdutl and not etcdctl", moved))
}

// splitClientFlags separates the clientFlags and their values from etcdctl's other arguments, all as they are written.
func splitClientFlags(command *codeblock.Syntax, call codeblock.Words) (client, others []string) {
	for i := 1; i < len(call); i++ {
		name, _, _ := strings.Cut(call[i].Text, "=")
		if slices.Contains(clientFlags, name) || slices.Contains(clientFlags, call[i-1].Text) {
			client = append(client, command.Source(call[i]))
		} else {
			others = append(others, command.Source(call[i]))
		}
	}
	return client, others
}

// checkSudo points out that sudo starts with a clean environment, because the shell's does not.
func (p *Planner) checkSudo(s *Step) {
	words := s.Syntax.First().Words
	if !words.Has("sudo") || words.Has("-E") || words.Program() != "etcdctl" {
		return
	}
	for _, flag := range clientFlags {
		name := "ETCDCTL_" + strings.ToUpper(strings.TrimPrefix(flag, "--"))
		if p.progress.scope.IsExported(name) && !words.Mentions(name) && words.Flag(flag) == "" {
			s.remark(Correction, msg.New("A real sudo would drop $%s, unless it is given -E", name))
			return
		}
	}
}

// checkScheme corrects an endpoint such as tcp://HOST.
func (p *Planner) checkScheme(s *Step) {
	for _, c := range s.Calls {
		for endpoint := range strings.SplitSeq(c.Flag("--endpoints"), ",") {
			scheme, _, isURL := strings.Cut(endpoint, "://")
			isKnown := slices.Contains([]string{"http", "https", "unix", "unixs"}, scheme) || strings.ContainsAny(scheme, "$<")
			if needsCluster(c.Words) && isURL && !isKnown {
				s.remark(Correction, msg.New("A real etcdctl cannot connect to %s. Use http:// or https://", endpoint))
				p.rewrite(s, ReplaceWord(s.Syntax.Text, scheme+"://", "http://"))
				return
			}
		}
	}
}

// simulatorFlags are those that only the simulator's etcdctl has.
var simulatorFlags = []string{"client", "endpoint", "require-leader", "size", "watch-key", "watch-range-end",
	"filter-put", "filter-delete", "fragment", "watchers"}

// checkSimulatorFlags is for slips such as --endpoint. A block that its author has marked may mean the simulator's.
func (p *Planner) checkSimulatorFlags(s *Step) {
	if p.plan.Blocks[p.block].Force {
		return
	}
	for _, c := range s.Calls {
		own := c.Words
		if end := own.Index("--"); end >= 0 {
			own = own[:end]
		}
		for _, w := range own {
			name, _, _ := strings.Cut(w.Text, "=")
			if isAny(c.Words, "etcdctl") && strings.HasPrefix(name, "--") && slices.Contains(simulatorFlags, name[2:]) {
				s.remark(Correction, msg.New("A real etcdctl does not know %s", name))
			}
		}
	}
	for _, name := range []string{"ETCDCTL_ENDPOINT", "ETCDCTL_CLIENT"} {
		if s.Syntax.Sets(name) {
			s.remark(Correction, msg.New("A real etcdctl does not know %s", name))
		}
	}
}

var unsuitableType = lazy.Regexp(`(?m)^Type=(?:forking|oneshot|dbus)\b`)

// checkUnitType is for the types that the simulator starts like any other.
func (p *Planner) checkUnitType(s *Step) {
	for _, c := range s.Calls {
		_, text := c.WrittenFile()
		if setting := unsuitableType().FindString(text); setting != "" && unitFlags(text) != nil {
			s.remark(Correction, msg.New("A real systemd would not finish starting etcd with %s. Use Type=notify", setting))
		}
	}
}

// useSynonyms rewrites a command into an equivalent that the shell has.
func (p *Planner) useSynonyms(s *Step) {
	if alias := asAlias(s.Syntax); alias != "" {
		p.rewrite(s, alias)
		return
	}
	text := s.Syntax.Text
	for _, c := range s.Syntax.Calls {
		words := c.Bare()
		if other := synonym(words); other != "" {
			text = strings.Replace(text, s.Syntax.Text[words[0].Start:words[len(words)-1].End], other, 1)
		}
	}
	p.rewrite(s, randomBytes().ReplaceAllString(text, "dd if=$2 bs=$1 count=1 status=none"))
}

// randomBytes matches head reading a device. That counts toward the shell's limit on text, which is too low for filling
// a quota.
var randomBytes = lazy.Regexp(`\bhead +-c *(\d+[kKM]?) +(?:< *)?(/dev/(?:u?random|zero))\b`)

// synonym returns another way to write a call, or "".
func synonym(words codeblock.Words) string {
	switch {
	case words.Is("service", "etcd") && len(words) == 3:
		return "systemctl " + words.At(2) + " etcd"
	case words.Join() == "hostname --ip-address":
		return "hostname -i"
	case isAny(words, "less", "more") && len(words) == 2 && words.At(1) == words.Operands().At(0):
		return `cat "` + words.At(1) + `"`
	}
	return ""
}

// asAlias returns an alias for a function that only passes its arguments on, or "" for any other command.
func asAlias(command *codeblock.Syntax) string {
	if len(command.Calls) != 1 || command.First().Function == "" || len(command.First().Words) < 2 {
		return ""
	}
	words := command.First().Words
	if last := words.At(len(words) - 1); last != "$@" && last != "$*" {
		return ""
	}
	var written []string
	for _, w := range words[:len(words)-1] {
		written = append(written, command.Source(w))
	}
	return "alias " + command.First().Function + "=" + Quote(strings.Join(written, " "))
}

// repeatConnection fills in "etcdctl ... get", with which a page avoids repeating its endpoints and certificates.
func (p *Planner) repeatConnection(s *Step) {
	for _, c := range s.Syntax.Calls {
		call := c.From("etcdctl")
		if call.At(1) == "..." || call.At(1) == "…" {
			written := s.Syntax.Text[call[0].Start:call[1].End]
			p.replace(s, written, strings.Join(push([]string{"etcdctl"}, p.progress.connection...), " "))
			return
		}
	}
}
