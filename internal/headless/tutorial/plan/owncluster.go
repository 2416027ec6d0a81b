package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A page whose own cluster cannot be started, because it shows only one member or needs Docker, gets a ready one. That
// lets a reader go on and shows up many mistakes, but nothing that succeeds there says that the page works.

var (
	// A line of a unit, an environment file or etcd's YAML.
	isConfiguration = lazy.Regexp(`(?m)^\s*(?:ExecStart=\S*etcd\b|(?:export +)?ETCD_(?:NAME|DATA_DIR|LISTEN|INITIAL)|` +
		`(?:listen-(?:client|peer)-urls|initial-cluster|data-dir):)`)
	configurationFile = lazy.Regexp(`etcd\.service|/etc/(?:default/|sysconfig/)etcd|/etcd[\w./-]*\.(?:conf|ya?ml|env)$`)
	// A ready cluster's machines do not have these.
	systemFile = lazy.Regexp(`/etc/(?:default/|sysconfig/)?etcd|/systemd/system/`)
	execStart  = lazy.Regexp(`(?m)^\s*ExecStart=((?:.*\\\n)*.*)`)
)

func (p *Planner) declineOwnCluster(s *Step) {
	if !p.isReady() {
		return
	}
	g, first := &p.progress, s.words()
	c, inContainer := findContainer(s.Syntax)
	switch {
	case inContainer:
		p.declineServer(s, flagsOf(c.flags))
	case isComposeUp(first) && g.stopped == nil:
		p.declineServer(s, nil)
	case anyCall(s.Calls, startsServer) && !g.disturbed: // Otherwise the shell restarts the member with those flags.
		server := slices.IndexFunc(s.Calls, func(c codeblock.Call) bool { return startsServer(c.Words) })
		p.declineServer(s, flagsOf(s.Calls[server].Words[1:]))
	case s.StartsUnit() && g.configures:
		p.doubtConfiguration(s)
	case s.Origin != Typed && p.editsConfiguration(s):
		g.configures = true
		p.beginStandIn()
		s.Unproven = unreadConfiguration()
		if touchesSystemFile(s) {
			s.decline(NotSimulated, s.Unproven)
		}
	case isAny(first, "", "export") && isConfiguration().MatchString(s.Syntax.Text): // It may be an environment file.
		g.configures = true
	case (p.plan.Start.replacesOwn || g.standIn) && s.Origin&inBlock != 0 && provisionsMachine(s):
		s.decline(NotSimulated, p.whyNotOwn())
	}
}

// beginStandIn notes that the cluster is not the page's from here on, unless its author has chosen it.
func (p *Planner) beginStandIn() { p.progress.standIn = !p.plan.Start.isAuthors }

func (p *Planner) declineServer(s *Step, flags []Flag) {
	s.Flags = flags
	s.decline(NotSimulated, p.whyNotOwn())
	p.beginStandIn()
}

func (p *Planner) whyNotOwn() msg.Text {
	if why := p.plan.Start.whyNotOwn; !why.IsZero() {
		return msg.New("The page's own cluster is not simulated, because %v", why)
	}
	if p.progress.configures {
		return unreadConfiguration()
	}
	return msg.New("The simulated cluster is already running, so this does not start another")
}

func unreadConfiguration() msg.Text {
	return msg.New("This cluster was started in advance, so it does not read unit files or configuration files")
}

// doubtConfiguration is for a step that would start etcd from the page's files.
func (p *Planner) doubtConfiguration(s *Step) {
	s.Unproven = unreadConfiguration()
	s.Flags, p.progress.unchecked = p.progress.unchecked, nil
	p.beginStandIn()
}

// editsConfiguration reports whether a step changes one of etcd's files. If that is a unit, its flags are checked.
func (p *Planner) editsConfiguration(s *Step) (edits bool) {
	var texts []string
	if s.Syntax.OpensEditor() {
		texts = append(texts, strings.Join(p.textAfter(s), "\n"))
	}
	for _, c := range s.Calls {
		_, text := c.WrittenFile()
		files := madeFiles(c)
		if isAny(c.Words, "cp", "mv", "scp") || isAny(c.Words, "sed") && c.Mentions("-i") {
			files = strings.Fields(c.Operands().Join())
		}
		isConcerned := slices.ContainsFunc(files, configurationFile().MatchString) && !isAny(c.Words, "mkdir")
		if isConcerned || isConfiguration().MatchString(text) && c.Document.Text != "" {
			edits = true
			texts = append(texts, text)
		}
	}
	if edits {
		s.Flags = unitFlags(strings.Join(texts, "\n"))
	}
	return edits
}

func touchesSystemFile(s *Step) bool {
	return slices.ContainsFunc(s.Calls, func(c codeblock.Call) bool {
		return systemFile().MatchString(c.Join() + c.Writes)
	})
}

// provisionsMachine reports whether a step makes or moves the certificates and files of a cluster that is not run.
func provisionsMachine(s *Step) bool {
	isClient := func(words codeblock.Words) bool { return isAny(words, "etcdctl", "etcdutl", "curl") }
	if isAny(s.words(), "", "export", "alias", "mkdir") || anyCall(s.Calls, isClient) {
		return false
	}
	return touchesSystemFile(s) || anyCall(s.Calls, func(words codeblock.Words) bool {
		return isAny(words, "cfssl", "cfssljson", "openssl") || words.Mentions(".pem")
	})
}

// unitFlags returns etcd's flags in the text of a unit file.
func unitFlags(text string) (flags []Flag) {
	for _, m := range execStart().FindAllStringSubmatch(text, -1) {
		if words := codeblock.Parse(m[1]).First().Bare(); isAny(words, "etcd") {
			flags = append(flags, flagsOf(words[1:])...)
		}
	}
	return flags
}

// flagsOf pairs etcd's arguments up. A value that the reader or systemd would fill in is left out.
func flagsOf(arguments codeblock.Words) (flags []Flag) {
	const anyValue = "1"
	for i, w := range arguments {
		name, value, hasValue := strings.Cut(w.Text, "=")
		if !strings.HasPrefix(name, "-") || strings.ContainsAny(name, "$%<[{\\") || strings.Trim(name, "-.") == "" {
			continue
		}
		if next := arguments.At(i + 1); !hasValue && next != "" && next[0] != '-' {
			value, hasValue = next, true
		}
		if !hasValue || value == "" || strings.ContainsAny(value, "$%<[{`\\") || value != strings.ToLower(value) {
			flags = append(flags, Flag{Word: Quote(name + "=" + anyValue)})
		} else {
			flags = append(flags, Flag{Word: Quote(name + "=" + value), HasValue: true})
		}
	}
	return flags
}

// replaceUnit carries out systemctl on a ready cluster, which has no unit file.
func (p *Planner) replaceUnit(s *Step) {
	words := s.words()
	if !p.isReady() || len(s.Syntax.Calls) != 1 || !controlsUnit(words) {
		return
	}
	switch {
	case words.Has("disable") && words.Has("--now"):
		p.rewrite(s, "systemctl stop etcd")
	case words.Has("status"):
		p.rewrite(s, "systemctl is-active etcd")
		s.Shown = nil
		s.remark(Guess, msg.New("This cluster has no unit files, so this only says whether etcd is running"))
	case startsUnit(words):
		if words.Has("--now") {
			p.rewrite(s, "systemctl start etcd")
			s.Shown = nil // It is about the links that systemd has made.
		}
		if !p.progress.disturbed && s.Unproven.IsZero() && !words.Has("restart") {
			s.remark(Guess, unreadConfiguration())
		}
	}
}

// doubtStandIn marks the steps whose success would be the simulator's doing.
func (p *Planner) doubtStandIn(s *Step) {
	first := s.words()
	reachesCluster := func(words codeblock.Words) bool { return isRequest(words) || controlsUnit(words) }
	s.OnStandIn = p.progress.standIn && anyCall(s.Calls, reachesCluster)
	switch {
	case !s.Unproven.IsZero():
	case s.OnStandIn:
		s.Unproven = msg.New("This ran on a default cluster, because the page's own is not simulated")
	case p.progress.isolated && isRequest(first) && s.Syntax.Text == s.Command.Text:
		s.OnStandIn = true
		s.Unproven = msg.New("A real container would not be reached this way. " +
			"It has to publish its client port, and etcd has to listen on 0.0.0.0")
	case s.Command.Syntax == p.plan.page.otherCluster:
		s.Shown = nil
		s.OnStandIn = true
		s.Unproven = msg.New("This shows another cluster than the commands before it, and a page has only one here")
	}
}
