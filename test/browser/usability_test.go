package browser

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// visitor is a person who has never seen the page: who finds things by their role and by what is written on them, and
// presses them a quarter of a second later.
type visitor struct{ scope }

// roles are the elements that have a role, as selectors.
var roles = map[string]string{
	"button": "button:not([role=tab]):not([role^=menuitem])", "menu item": "[role^=menuitem]", "tab": "[role=tab]",
	"field": "label:has(input[type=text])", "check box": "label:has(input[type=checkbox])",
}

// hesitation is how long a hand takes from what the eye has found to the click.
const hesitation = 250 * time.Millisecond

// press presses what has the role and the text, where it stands after the hesitation: an eye follows what moves.
func (v visitor) press(role, text string) {
	v.t.Helper()
	v.See(roles[role], text)
	v.Advance(hesitation)
	v.ClickText(roles[role], text)
}

// fill types into the field with the label.
func (v visitor) fill(label, text string) {
	v.t.Helper()
	v.press("field", label)
	v.Press("a", kb.ModifierCtrl)
	v.Press(text)
}

// reads waits for a text anywhere on the page.
func (v visitor) reads(text string) {
	v.t.Helper()
	v.See("h1, h2, h3, h4, p, li, button, span, b, td, label, output", text)
}

// tasks are what CONTRIBUTING.md asks people to do, in its order and words. Each goes on where the one before ended.
var tasks = []struct {
	text string
	do   func(v visitor)
}{
	{"Find out which member is the leader.", func(v visitor) {
		v.reads("leader n")
	}},
	{"Write a key, and say at what point it became durable.", func(v visitor) {
		v.press("button", "Write")
		v.fill("Key", "color")
		v.fill("Value", "green")
		v.Press(kb.Enter)
		v.See("li.done", "commit") // with a ✓ before it
		v.reads("It now survives crashes")
	}},
	{"Read the key back.", func(v visitor) {
		v.press("button", "More")
		v.press("menu item", "Read a key")
		v.fill("Key", "color")
		v.Press(kb.Enter)
		v.See("#last", "color")
		v.press("tab", "Keys")
		v.See("#scene text", "green")
		v.press("tab", "Cluster")
	}},
	{"Crash the leader, and see which member takes over.", func(v visitor) {
		v.press("button", "Crash leader")
		v.reads("2 of 3 up")
		v.Wait("another leader", leaders+".length === 1")
		v.reads("leader " + v.leader())
	}},
	{"Find out why that member won.", func(v visitor) {
		v.press("button", v.leader()+", leader")
		v.press("menu item", "Explain")
		v.See("h2", v.leader()+" is the leader")
	}},
	{"Restart the crashed member.", func(v visitor) {
		v.press("button", ", down,")
		v.press("menu item", "Restart")
		v.reads("3 of 3 up")
	}},
	{"Isolate one member, then heal the partition.", func(v visitor) {
		v.press("button", "Partition")
		v.press("check box", "n3")
		v.Press(kb.Enter)
		v.press("button", "Repair all")
		v.reads("3 of 3 up")
	}},
	{"Make a client watch a key.", func(v visitor) {
		v.press("button", "More")
		v.press("menu item", "Watch keys")
		v.fill("Key", "color")
		v.Press(kb.Enter)
		v.press("tab", "Watches")
		v.press("button", "Details")
		v.reads("synced")
	}},
	{"Pause time, then step forward by one event.", func(v visitor) {
		v.press("button", "Pause")
		v.reads("Play")
		was := drive.Eval[string](v.Page, shown)
		v.press("button", "Step forward")
		v.Wait("another event", fmt.Sprintf("%s !== %q", shown, was))
	}},
	{"Undo your last action.", func(v visitor) {
		v.press("button", "Undo")
		v.Gone("#scene text", "only key color")
	}},
	{"Find out whether any safety rule was violated.", func(v visitor) {
		v.press("button", "Checks")
		v.reads("rules hold")
	}},
	{"Share this moment with someone else.", func(v visitor) {
		v.press("button", "Share")
		v.reads("characters")
		v.press("button", "Done")
	}},
}

// TestVisitorDoesTheTasks opens the page as it stands in the address, and does one task after the other.
func TestVisitorDoesTheTasks(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	v := visitor{open(t, "", drive.Setting{})}
	for i, task := range tasks {
		if line := fmt.Sprintf("\n%d. %s", i+1, task.text); !strings.Contains(string(text), line) {
			t.Errorf("CONTRIBUTING.md has no line %q", line[1:])
		}
		t.Logf("%d. %s", i+1, task.text)
		task.do(v)
	}
}
