package browser

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// paste puts a text into the console, as from a clipboard: the field takes all its lines.
func (s scope) paste(text string) {
	s.t.Helper()
	s.Click("#input")
	drive.Eval[bool](s.Page, fmt.Sprintf(`document.execCommand('insertText', false, %s)`, strconv.Quote(text)))
}

// TestConsoleCarriesOutAPastedScript pastes several lines, with variables and a pipe, and sends them with Enter.
func TestConsoleCarriesOutAPastedScript(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.paste("# what everybody does\nx=$(etcdctl put a 1)\netcdctl put b \"$x\" && etcdctl get b | tr A-Z a-z\n")
	if rows := drive.Eval[int](s.Page, `document.getElementById('input').rows`); rows < 3 {
		t.Errorf("the field shows %d rows", rows)
	}
	s.Press("\r")
	s.said("ok")
	if rows := drive.Eval[int](s.Page, `document.getElementById('input').rows`); rows != 1 {
		t.Errorf("the empty field shows %d rows", rows)
	}
}

// TestViOpensAnEditor edits a file, and tries the ways in which its text could be lost.
func TestViOpensAnEditor(t *testing.T) {
	t.Parallel()
	const editing = `document.getElementById('dlg-file').open && document.activeElement.id === 'file-text'`
	const closed = `!document.getElementById('dlg-file').open && document.activeElement.id === 'input'`
	s := led(t, three)
	s.Click("#input")
	s.Press("disk n2 full\rssh n2 sudo vi /tmp/notes\r")
	s.Wait("the editor", editing)
	s.See("#h-file", "n2:/tmp/notes")
	s.Press("tea:\r  green")
	s.See("#file-position", "Line 2, column 8")
	s.Click("#file-save")
	s.See("#file-problem", "faulty disk")
	s.Press(kb.Escape + kb.Escape + kb.Escape + ":q\r")
	s.See("#file-problem", "unsaved changes")
	s.Wait("the text to be kept", editing+` && document.activeElement.value === 'tea:\n  green'`)
	s.Click("#file-discard")
	s.Wait("the prompt", closed)

	s.Press("nano notes\r")
	s.Wait("an empty editor", editing+` && document.activeElement.value === ''`)
	s.Press("oolong")
	s.Press("s", kb.ModifierCtrl)
	s.Wait("the prompt", closed)
	s.said("Saved /notes on n1.")
	s.Press("tr a-z A-Z < notes\r")
	s.said("OOLONG")

	s.Press("vim notes\r")
	s.Wait("the editor", editing)
	s.See("#file-vi", "simply type")
	s.Press("tea: " + kb.Escape + ":set nu\r")
	s.See("#file-problem", ":set nu is not simulated")
	s.Press(":w\r")
	s.See("#file-saved", "Saved /notes")
	s.Press("lost" + kb.Escape + ":q!")
	s.Press("\r")
	s.Wait("the prompt", closed)
	for _, command := range []string{"wq", "x"} {
		s.Press("vi notes\r")
		s.Wait("the editor", editing)
		s.Press(command + " " + kb.Escape + ":" + command + "\r")
		s.Wait("the prompt", closed)
	}
	s.Press("cat notes\r")
	s.said("x wq tea: oolong")

	for _, keys := range [][2]string{{"x", "y\r"}, {"x", "n"}, {"o", "\r"}} {
		s.Press("nano notes\r")
		s.Wait("the editor", editing)
		s.Press("+")
		s.Press(keys[0], kb.ModifierCtrl)
		s.Press(keys[1])
		s.Wait("the prompt", closed)
	}
	s.Press("echo \"[$(cat notes)]\"\r")
	s.said("[++x wq")
}

func TestCtrlCEndsACommand(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.Click("#input")
	s.Press("config hosts=empty\r")
	s.said("are installed")
	s.Press("etcdctl snapshot save s.db\rhalf a line")
	s.Press("c", kb.ModifierCtrl)
	s.said("exit code 130")
	s.Wait("an empty prompt", `document.activeElement.value === ''`)
}

func TestTheTerminalStaysOpenAfterAReload(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.Click("#input")
	s.Press("config hosts=empty\r")
	s.said("are installed")
	s.Press("echo tea | tr a-z A-Z\r")
	s.said("TEA")
	s.Reload()
	s.said("TEA")
	s.Wait("the output to be open", `!document.getElementById('lines').hidden`)
}

func TestOnlyTheLatestOutputOffersMoreCharacters(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.wants("lines")
	s.Click("#input")
	for _, next := range []string{"echo short", "clear", ""} {
		s.Press(`printf 'a\n%0600d\n' 1` + "\r")
		s.See("#wider", "more characters")
		if next != "" {
			s.Press(next + "\r")
		} else {
			s.ClickText(".run-controls button", "members")
			s.ClickText("#menu button", "New run")
			s.ClickText("#dlg-fresh button", "Start")
		}
		s.Wait("the button to go", `document.getElementById('wider').hidden`)
	}
}
