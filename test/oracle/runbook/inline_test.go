//go:build runbook && linux

package runbook

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// outcomes has what each command that appears inside a sentence must print. Words in capitals are filled in.
var outcomes = map[string]string{
	"etcdctl alarm disarm":                      `^$`,
	"etcdctl check perf":                        `(?s)Throughput.*Slowest request.*Stddev`,
	"etcdctl endpoint hashkv --cluster":         `(https://10.0.0.1\d:2379, \d+.*\n){3}`,
	"etcdctl endpoint health":                   `127.0.0.1:2379 is healthy`,
	"etcdctl endpoint health --cluster":         threeHealthy,
	"etcdctl endpoint status":                   `^127.0.0.1:2379, \w+, 3\.`,
	"etcdctl endpoint status -w table":          `(?s)IS LEADER.*RAFT TERM.*RAFT APPLIED INDEX.*127.0.0.1:2379`,
	"etcdctl member list":                       `(\w+, started, cp-\d, .*\n){3}`,
	"etcdctl move-leader ID":                    `Leadership transferred`,
	"etcdctl get KEY -w fields":                 `"ModRevision" : 3`,
	"etcdctl get KEY -w json":                   `"mod_revision":3`,
	"etcdctl watch KEY --rev N":                 `PUT\n/config/image\nv1`,
	"etcdctl lease timetolive ID":               `granted with TTL\(3600s\)`,
	"etcdctl lease timetolive ID --keys":        `attached keys\(\[/service/web\]\)`,
	"etcdctl lock NAME COMMAND":                 `^locked\n`,
	"kubectl get pods -w --output-watch-events": `ADDED +web`,
}

var (
	inlineCommand = regexp.MustCompile("`((?:etcdctl|etcdutl|kubectl|curl|fio) [^`]*)`")
	lessonAdvice  = regexp.MustCompile(`(?s)\n-- (?:real|explain) --\n.*`)
	stringSeam    = regexp.MustCompile(`" \+\n\s*"`) // between the parts of a Go string
	// mention matches a command that is only named: words without arguments, perhaps with flags.
	mention = regexp.MustCompile(`^(\w+(?: [a-z][a-z-]*){0,2})((?: --[a-z-]+(?:=\w+)?)*)$`)
)

// inlineCommands returns the commands in the prose of the guide, Diagnose, the recipes, and the advice that ends each
// lesson and drill.
func inlineCommands(t *testing.T) []string {
	found := map[string]bool{}
	for _, pattern := range []string{"guide/*/*.md", "guide/*/errors/*.md", "lessons/*/*.txt",
		"internal/ops/diagnose/causes.go", "internal/ops/diagnose/advice.go", "internal/ops/runbook/backups.go",
		"internal/ops/runbook/space.go", "internal/ops/runbook/members.go", "internal/ops/runbook/maintenance.go",
		"internal/ops/runbook/authentication.go"} {
		files, _ := filepath.Glob(inRepository(pattern))
		if len(files) == 0 {
			t.Fatalf("there is no file %s", pattern)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			must(t, err)
			if strings.HasSuffix(file, ".txt") {
				text = lessonAdvice.Find(text)
			}
			text = stringSeam.ReplaceAll(text, nil)
			for _, m := range inlineCommand.FindAllSubmatch(text, -1) {
				found[strings.Join(strings.Fields(string(m[1])), " ")] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

func TestEveryInlineCommandHasAnOutcome(t *testing.T) {
	commands := inlineCommands(t)
	for _, command := range commands {
		if outcomes[command] == "" && !mention.MatchString(command) {
			t.Errorf("add what `%s` should print to outcomes", command)
		}
	}
	for command := range outcomes {
		if !slices.Contains(commands, command) {
			t.Errorf("no text has `%s` any more", command)
		}
	}
}

func TestInlineCommands(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c).forKubernetes()
		o.startAPIServer("--etcd-compaction-interval=0")
		o.eventually(cp1, "kubectl run web --image nginx")
		lease := strings.Fields(o.eventually(cp1, "etcdctl lease grant 3600"))[1]
		o.eventually(cp1, "etcdctl put /service/web up --lease "+lease)
		fillIn := strings.NewReplacer("timetolive ID", "timetolive "+lease, "KEY", "/config/image", "--rev N", "--rev 3",
			"NAME COMMAND", "/lock echo locked")
		for _, command := range inlineCommands(t) {
			text, want := fillIn.Replace(command), outcomes[command]
			switch m := mention.FindStringSubmatch(command); {
			case want == "" && m != nil:
				o.expectHelp(m[1], strings.Fields(m[2]))
			case strings.Contains(command, "move-leader"): // It has to be sent to the leader.
				leader := o.leader()
				id := strings.Split(o.eventually(leader%3+1, "etcdctl endpoint status"), ", ")[1]
				o.expect(leader, strings.Replace(text, "ID", id, 1), true, want)
			case strings.Contains(command, "watch"): // It never ends by itself.
				o.await(command, func() bool {
					out, _ := o.try(cp1, "timeout 3 "+text)
					return regexp.MustCompile(want).MatchString(out)
				})
			case strings.Contains(command, "perf"): // A busy machine may fail it.
				o.expect(cp1, text+" || true", true, want)
			default:
				o.expect(cp1, text, true, want)
			}
		}
	})
}

// expectHelp checks that a command and its flags exist.
func (o *operator) expectHelp(command string, flags []string) {
	o.Helper()
	help := command + " --help"
	if command == "fio" {
		help = "echo fio; fio --cmdhelp | sed 's/^ */--/'"
	}
	out := o.expect(cp1, help, true, regexp.QuoteMeta(command))
	for _, flag := range flags {
		if name, _, _ := strings.Cut(flag, "="); !strings.Contains(out, name) {
			o.Errorf("%s has no flag %s", command, name)
		}
	}
}
