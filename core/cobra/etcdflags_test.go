package cobra_test

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/cobra"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
)

// arguments are valid arguments for the commands that need some.
var arguments = map[string]string{
	"put": "color red", "get": "color", "del": "color", "watch": "color", "compaction": "2",
	"lease grant": "5", "lease revoke": "1", "lease timetolive": "1", "lease keep-alive": "1", "lock": "job",
	"elect": "job me", "member add": "n4", "member remove": "n2", "member promote": "n2", "move-leader": "n2",
	"member update": "n2 --peer-urls=http://n2:2380", "snapshot save": "b.db", "snapshot status": "b.db",
	"snapshot restore": "b.db", "hashkv": "b.db", "completion": "bash",
	"etcdutl defrag": "--data-dir=n1.etcd", "migrate": "--data-dir=n1.etcd --target-version=3.6",
	"user add": "mina:fern", "user delete": "mina", "user get": "mina", "user passwd": "mina",
	"user grant-role": "mina shop", "user revoke-role": "mina shop", "role add": "shop", "role delete": "shop",
	"role get": "shop", "role grant-permission": "shop read /shop/", "role revoke-permission": "shop /shop/",
}

// flagValues are valid values, other than the default, where the kind of a flag does not give one.
var flagValues = map[string]string{
	"write-out": "json", "endpoints": "n2:2379", "endpoint": "n2", "client": "c2", "consistency": "s", "order": "DESCEND",
	"sort-by": "MODIFY", "load": "m", "peer-urls": "http://n9:2380", "target-version": "3.5",
}

// companions are what a flag needs on the line before it can have an effect. They replace the command's arguments.
var companions = map[string]string{
	"put --ignore-value": "color", "put --size": "color", "del --range": "a b", "elect --listen": "job",
	"user add --interactive": "mina", "get --count-only": "color -w fields", "watch --watch-range-end": "--watch-key=a",
	"snapshot restore --bump-revision":  "b.db --mark-compacted --bump-revision=1",
	"snapshot restore --mark-compacted": "b.db --bump-revision=1", "migrate --force": "--data-dir=d --target-version=3.7",
}

// withoutEffect lists the flags that change nothing here, with the reason. A key is a flag, a command, or both.
var withoutEffect = map[string]string{
	"--cert": "etcdctl refuses it without --key", "--key": "etcdctl refuses it without --cert",
	"--user":               "the Go client ignores it without a password",
	"--password":           "the Go client ignores it without a user",
	"--debug":              "it only turns on gRPC's own logging",
	"--insecure-discovery": "it only qualifies --discovery-srv", "--discovery-srv-name": "likewise",
	"--dial-timeout":            "the dial does not block; only the commands that keep a lease alive wait for it",
	"--initial-memory-map-size": "it only sizes etcdutl's memory map",
	"version":                   "it makes no request and has one format",

	"snapshot restore --write-out": "it prints nothing", "migrate --write-out": "it prints nothing",
	"etcdutl defrag --write-out": "it prints nothing",

	// The real commands do not read the flag either.
	"lease timetolive --command-timeout": "no deadline", "lease list --command-timeout": "no deadline",
	"lease keep-alive --command-timeout": "no deadline", "txn --command-timeout": "no deadline",
	"watch --command-timeout": "no deadline", "lock --command-timeout": "no deadline",
	"elect --command-timeout": "no deadline", "check perf --command-timeout": "no deadline",
	"user and role --command-timeout": "no deadline",
}

// TestNoFlagOfEtcdctlOrEtcdutlIsIgnored gives each flag to each command that has it. The flag must change the command
// that the simulator runs, or be refused, or be listed in withoutEffect. test/oracle/ctl compares what the commands
// then do with the real programs.
func TestNoFlagOfEtcdctlOrEtcdutlIsIgnored(t *testing.T) {
	used, walked := map[string]bool{}, 0
	for _, tool := range []string{"etcdctl", "etcdutl"} {
		for command, flags := range cobra.LeafFlags(tool) {
			for _, flag := range flags {
				walked++
				name := "--" + flag.Name
				line := tool + " " + command + " " + cmp.Or(companions[command+" "+name], arguments[tool+" "+command],
					arguments[command])
				without, with := read(line), read(line+" "+name+"="+otherValue(flag))
				excuses := slices.DeleteFunc([]string{name, command, command + " " + name, tool + " " + command + " " + name},
					func(key string) bool { return withoutEffect[key] == "" })
				if name == "--command-timeout" && slices.Contains([]string{"user", "role"}, strings.Fields(command)[0]) {
					excuses = append(excuses, "user and role --command-timeout")
				}
				if name == "--dial-timeout" && slices.Contains([]string{"lock", "elect", "lease keep-alive"}, command) {
					excuses = nil
				}
				for _, key := range excuses {
					used[key] = true
				}
				switch changed := !reflect.DeepEqual(without, with); {
				case with.exit == unsupported.Exit:
					if !unsupported.Is(with.stderr, with.exit) || with.command != nil || with.stdout != "" {
						t.Errorf("%s %s is refused in the wrong form: %+v", line, name, with)
					}
				case len(excuses) > 0:
					if changed && with.exit == 0 {
						t.Errorf("%s %s has an effect, and is listed as having none", line, name)
					}
				case with.command == nil:
					t.Errorf("%s %s: the test needs a valid line: %s", line, name, with.stderr)
				case !changed:
					t.Errorf("%s %s is accepted and ignored", line, name)
				}
			}
		}
	}
	for key := range withoutEffect {
		if !used[key] {
			t.Errorf("withoutEffect lists %q, which does not exist", key)
		}
	}
	if walked < 1000 {
		t.Errorf("only %d flags were tried", walked)
	}
}

type reading struct {
	command        script.Command // nil if the program only prints
	stdout, stderr string
	exit           int
}

func read(line string) reading {
	l := script.Line{Argv: strings.Fields(line)}
	if strings.Contains(line, " txn ") {
		l.Stdin, l.Piped = "\nput color red\n\n\n", true
	}
	r := l.Read()
	if r.Wants == script.WatchInput {
		return reading{command: script.Watch{}, stdout: "waits for commands"}
	}
	if no := r.Refusal; no != nil {
		return reading{nil, no.Stdout, no.Stderr, no.Exit}
	}
	return reading{command: r.Command}
}

func otherValue(flag cobra.Flag) string {
	switch {
	case flagValues[flag.Name] != "":
		return flagValues[flag.Name]
	case flag.Kind == cobra.Bool && flag.Default == "true":
		return "false"
	case flag.Kind == cobra.Bool:
		return "true"
	case flag.Kind == cobra.Span:
		return "17s"
	}
	return "7"
}
