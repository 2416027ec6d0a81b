package control

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

const overview = `  crash leader          kill the leader's process       restart n1    start it again
  pause n2              freeze a process                resume n2     let it go on
  split n1 | n2,n3      partition the network           heal          undo all partitions
  split c1 | n1,n2,n3   cut off the programs on c1
  disk n1 stall         make fsync hang                 disk n1 ok    restore the disk
  latency all 50ms      slow every message down         repair        end every fault
  reset c1              break c1's connections          auto-compact  compact the history
  drop-next-answer c1   lose an answer                  expire-tokens end all logins
  crash c1.member       kill the member that c1 is using
  run until leader      wait for an election            help crash    describe a command
Any other command of a script works too. To list them, run: etcdscope help
`

// Help answers a text such as "help" or "help crash". It returns false if the text is anything else.
func Help(text string) (answer string, isHelp bool, err error) {
	words := strings.Fields(text)
	if len(words) == 0 || words[0] != "help" || strings.Contains(strings.TrimSpace(text), "\n") {
		return "", false, nil
	}
	if len(words) == 1 {
		return overview, true, nil
	}
	answer, err = Describe(strings.Join(words[1:], " "))
	return answer, true, err
}

// Describe returns the usage and examples of a script command, or of all that begin with a word such as "lease".
func Describe(name string) (string, error) {
	var text strings.Builder
	describe := func(v script.Verb) {
		if v.Name != name && !strings.HasPrefix(v.Name, name+" ") {
			return
		}
		fmt.Fprintf(&text, "%s\n  %s\n", v.Usage, v.Help)
		for _, example := range v.Examples {
			fmt.Fprintf(&text, "  > %s\n", example)
		}
	}
	for _, v := range script.Verbs() {
		describe(v)
	}
	describe(realtime.RepairVerb)

	if text.Len() == 0 {
		return "", fmt.Errorf("unknown script command %q. To list them, run: etcdscope help", name)
	}
	return text.String(), nil
}
