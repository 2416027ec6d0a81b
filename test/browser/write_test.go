package browser

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestThreeMembersElectALeaderWithinASecond(t *testing.T) {
	t.Parallel()
	s := open(t, three, drive.Setting{})
	s.speed("1/10×")
	if at := s.electedAt(s.play); at > 1000 {
		t.Errorf("a leader at %d ms, want within 1000", at)
	}
	s.pause()
	s.See("#health", "leader "+s.leader())
	s.See("#health", "3 of 3 up")
}

// steps is the way of a write, in the verbs of the journal, from the answer back to the call.
var steps = []string{"received", "sent", "applied", "committed", "received", "sent", "synced", "is writing",
	"appended", "proposed", "received", "sent", "requested", "command"}

func TestWriteByFormAndFollowIt(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.ClickText("#tools button", "Write")
	s.Type("#op-key", "/pods/pod1")
	s.Type("#op-value", "data1")
	s.submit()
	s.said("put /pods/pod1 data1")

	// The answer has the whole way behind it: each click on a cause goes one step back.
	s.ClickText("#events button", "succeeded put /pods/pod1")
	s.unfold()
	s.See("#why .causes", "")
	verbs := drive.Eval[[]string](s.Page,
		`[...document.querySelectorAll('#why .causes b')].map((e) => e.textContent)`)
	if missing := inOrder(verbs, steps); missing != "" {
		t.Errorf("the causes of the answer are %v: no %q at its place", verbs, missing)
	}
	s.ClickText("#why .causes button", "committed")
	s.See("#why h2", "committed")
	s.See("#why .rule", "")

	s.panel("keys")
	s.See("#panel", "data1")
	s.panel("clients")
	s.See("#panel", "succeeded")
	s.See("#panel", "OK, revision 2")
}

// inOrder returns the first of the wanted words that does not come after those before it; "" when all do.
func inOrder(got, want []string) string {
	i := 0
	for _, w := range want {
		for i < len(got) && got[i] != w {
			i++
		}
		if i == len(got) {
			return w
		}
		i++
	}
	return ""
}

func TestWriteByConsole(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put /pods/pod1 data1")
	s.happened("succeeded")
	s.command("get /pods/pod1")
	s.untilSaid("/pods/pod1\ndata1")
	s.panel("log")
	s.See("#panel button", "/pods/pod1 = data1")
	s.panel("tape")
	s.See("#panel", "put /pods/pod1 data1")
}

func TestEveryStepOfAWriteIsSeen(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put k v")
	seen := map[string]bool{}
	want := []string{"requested", "sent", "received", "proposed", "is writing", "synced", "committed", "applied",
		"succeeded"}
	for range 200 {
		events := s.Text("#events")
		for _, verb := range want {
			seen[verb] = seen[verb] || strings.Contains(events, verb)
		}
		if seen["succeeded"] {
			break
		}
		s.step(1)
	}
	for _, verb := range want {
		if !seen[verb] {
			t.Errorf("stepped through the write without seeing %q", verb)
		}
	}
}

func TestMistypedCommandIsExplained(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("crush n1")
	s.said(`Did you mean "crash"?`)
}
