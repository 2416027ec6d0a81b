package tutorial

import (
	"os"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// survey is what a page's text says about the cluster that it expects.
type survey struct {
	commands []codeblock.Command
	typed    string // all commands, with the page's simple variables expanded
	shown    string // those, and every other block

	hasTemplate bool // an etcd line has several variables that nothing sets
}

// member is a member as a page lists it.
type member struct{ name, peerURL, clientURL string }

var assignment = lazy.Regexp(`^(?:export +)?(\w+)=["']?([^\s"'\x60()]*)["']?$`)

func (t *Tutorial) survey() *survey {
	const longestValue = 1000
	s := &survey{}
	var typed, other strings.Builder
	variables := map[string]string{}
	lookUp := func(name string) string {
		if value, known := variables[name]; known && typed.Len() < MaxBytes {
			return value
		}
		return "$" + name
	}
	for _, b := range t.Blocks {
		if !b.Runnable && !b.Skip {
			other.WriteString(b.Text + "\n")
		}
		for _, c := range b.Commands {
			text := os.Expand(c.Text, lookUp)
			if m := assignment().FindStringSubmatch(text); m != nil && len(m[2]) <= longestValue {
				variables[m[1]] = m[2]
			}
			s.commands = append(s.commands, c)
			s.hasTemplate = s.hasTemplate || isTemplate(c.Text, typed.String())
			typed.WriteString(text + "\n")
			other.WriteString(strings.Join(c.Output, "\n") + "\n")
		}
	}
	s.typed = typed.String()
	s.shown = s.typed + other.String()
	return s
}

// isTemplate reports whether a command starts etcd with variables that the earlier commands have not set.
func isTemplate(command, earlier string) bool {
	if !startsServer(firstWords(command)) {
		return false
	}
	unset := map[string]bool{}
	os.Expand(command, func(name string) string {
		if !strings.Contains(earlier, name+"=") && !provided().MatchString(name) {
			unset[name] = true
		}
		return ""
	})
	return len(unset) > 2
}

// calls returns every call of a program, from the program's name on.
func (s *survey) calls(program string) (list []codeblock.Words) {
	for _, c := range s.commands {
		for _, words := range codeblock.Split(c.Text) {
			if call := words.From(program); call != nil {
				list = append(list, call)
			}
		}
	}
	return list
}

var (
	clusterList = lazy.Regexp(`(?:[\w.-]+=https?://[\w.-]+:\d+,?)+`)
	peerEntry   = lazy.Regexp(`([\w.-]+)=(https?://[\w.-]+:\d+)`)
	listedAfter = lazy.Regexp(`(?i)(?:cluster|peers)["']?[=: ]+["']?(\S+)`)
	// A row of etcdctl member list, in its simple format or as a table.
	memberRow = lazy.Regexp(`started *[,|] *([\w.-]+) *[,|] *(https?://[\w.-]+:\d+) *[,|] *(https?://[\w.-]+:\d+)`)
)

// clusters returns the members in each --initial-cluster of the page, wherever it is written, without those that the
// page adds later.
func (s *survey) clusters() (all [][]member) {
	calls := s.calls("etcdctl")
	for _, m := range listedAfter().FindAllStringSubmatch(s.shown, -1) {
		var list []member
		for _, entry := range peerEntry().FindAllStringSubmatch(clusterList().FindString(m[1]), -1) {
			if !slices.ContainsFunc(calls, func(call codeblock.Words) bool { return adds(call, entry[1]) }) {
				list = append(list, member{name: entry[1], peerURL: entry[2]})
			}
		}
		if list != nil {
			all = append(all, list)
		}
	}
	return all
}

// founders returns the members of the page's first cluster.
func (s *survey) founders() []member {
	if all := s.clusters(); all != nil {
		return all[0]
	}
	return nil
}

func (s *survey) largestCluster() (size int) {
	for _, list := range s.clusters() {
		size = max(size, len(list))
	}
	return size
}

func adds(call codeblock.Words, name string) bool {
	return call.Has("member") && call.Has("add") && call.Has(name)
}

// members returns those of the first member list that the page shows, or else its founders.
func (s *survey) members() (list []member) {
	for line := range strings.Lines(s.shown) {
		row := memberRow().FindStringSubmatch(line)
		if row == nil && list == nil {
			continue
		}
		if row == nil || slices.ContainsFunc(list, func(m member) bool { return m.name == row[1] }) {
			break
		}
		list = append(list, member{row[1], row[2], row[3]})
	}
	if list == nil {
		list = s.founders()
	}
	if list == nil {
		list = s.machines()
	}
	return list
}

// servers counts the etcd processes that the page starts itself, and reports whether it needs a cluster before that.
func (s *survey) servers() (count int, usedEarlier bool) {
	const many = 9
	for _, c := range s.commands {
		for _, words := range codeblock.Split(c.Text) {
			_, inContainer := readContainer(c.Text, words)
			switch {
			case startsServer(words) && firstWords(c.Text).At(0) == "for", startsProcfile(words):
				count += many
			case startsServer(words), inContainer:
				count++
			case s.startsOwnUnit(words): // Starting it again does not make another member.
				count = max(count, 1)
			case count == 0 && needsCluster(words):
				usedEarlier = true
			}
		}
	}
	return count, usedEarlier
}

func startsServer(words codeblock.Words) bool {
	return words.Program() == "etcd" && !words.Has("--version", "-version", "--help", "-h", "gateway", "grpc-proxy")
}

var writesUnit = lazy.Regexp(`(?:> *|(?:tee|vim?|nano|cat) +)(?:-a +)?\S*/etcd\.service`)

func (s *survey) startsOwnUnit(words codeblock.Words) bool {
	return startsService(words) && writesUnit().MatchString(s.typed)
}

func startsService(words codeblock.Words) bool {
	return words.Program() == "systemctl" && words.Has("etcd", "etcd.service") &&
		(words.Has("start", "restart") || words.Has("enable") && words.Has("--now"))
}

func needsCluster(words codeblock.Words) bool {
	call := words.From("etcdctl")
	isRun := words.Program() == "etcdctl" || words.Has("exec")
	return isRun && len(call) > 1 && !call.Has("version", "--version", "help", "--help", "-h")
}

var containerName = lazy.Regexp(`(?:docker|podman)(?:.compose)? +(?:exec|stop|start|kill|restart) +` +
	`(?:-\w+ +)*([\w-]*etcd[\w-]*\d)\b`)

// containers returns the names of the numbered containers that the page works with, in order.
func (s *survey) containers() []string {
	return slices.Sorted(slices.Values(captures(containerName().FindAllStringSubmatch(s.typed, -1))))
}

// hostsEntry is a line of /etc/hosts.
type hostsEntry struct{ address, name string }

var loopbackEntry = lazy.Regexp(`(?m)^\s*(127\.\d+\.\d+\.\d+)[ \t]+([a-z][\w.-]*)\s*$`)

// loopbacks returns the names that the page gives to addresses of the reader's own machine.
func (s *survey) loopbacks() (list []hostsEntry) {
	for _, m := range loopbackEntry().FindAllStringSubmatch(s.shown, -1) {
		if m[2] != "localhost" && !slices.ContainsFunc(list, func(e hostsEntry) bool { return e.name == m[2] }) {
			list = append(list, hostsEntry{m[1], m[2]})
		}
	}
	return list
}

var login = lazy.Regexp(`(?:--user[= ]+|ETCDCTL_USER=)["']?([\w.-]+)(?::|["']? +--password[= ]+["']?)([^\s"'$<]+)`)

// passwords returns the first password that each user logs in with.
func (s *survey) passwords() map[string]string {
	known := map[string]string{}
	for _, m := range slices.Backward(login().FindAllStringSubmatch(s.typed, -1)) {
		known[m[1]] = m[2]
	}
	return known
}

// presumedKeys returns the keys and values that a page shows, if it only reads and so continues another page.
func (s *survey) presumedKeys() (pairs [][2]string) {
	if strings.Contains(s.typed, "put") || strings.Contains(s.typed, "kubectl") {
		return nil
	}
	for _, c := range s.commands {
		call := codeblock.Etcdctl(c.Text)
		key := call.At(call.Index("get") + 1)
		isPlain := call.Has("get") && !call.Has("--keys-only") && len(c.Output)%2 == 0
		for i := 0; isPlain && i < len(c.Output) && strings.HasPrefix(c.Output[i], key); i += 2 {
			if pair := [2]string{c.Output[i], c.Output[i+1]}; !slices.Contains(pairs, pair) {
				pairs = append(pairs, pair)
			}
		}
	}
	return pairs
}
