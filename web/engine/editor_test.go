package engine

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

type editorPage struct {
	*testing.T
	engine *Engine
}

func (p editorPage) send(a wire.Action) wire.Reply {
	r, _ := p.engine.Tick(wire.Tick{Version: wire.Version, Actions: []wire.Action{a}})
	return r
}

func (p editorPage) enter(line string) wire.Reply {
	return p.send(wire.Action{Kind: wire.Do, Text: line, Typed: true})
}

func (p editorPage) open(line string) *wire.Edit {
	p.Helper()
	r := p.enter(line)
	if r.Edit == nil {
		p.Fatalf("%s opens no editor: %v", line, r.Lines)
	}
	for _, l := range r.Lines {
		if l.Kind == wire.LineErr {
			p.Errorf("%s prints %s", line, l.Text)
		}
	}
	return r.Edit
}

func (p editorPage) save(file *wire.Edit, text string) (problem string) {
	return p.send(wire.Action{Kind: wire.Paste, N: file.ID, Text: text}).Saved.Problem
}

func TestEditedTextIsInTheLink(t *testing.T) {
	const text = "$ echo '$x' \\\nEOF\n\n\trun 1s\n“é”\n"
	for _, line := range []string{"ssh n2 sudo vi /tmp/f", "ssh n2\ncd /tmp && nano f", "E=vim; ssh -t n2 $E /tmp/f"} {
		p := editorPage{t, New(panels.Views())}
		file := p.open(line)
		if file.Machine != "n2" || file.Path != "/tmp/f" {
			t.Errorf("%s opens %+v", line, file)
		}
		if problem := p.save(file, text); problem != "" {
			t.Fatal(problem)
		}

		reader := editorPage{t, New(panels.Views())}
		if reader.send(wire.Action{Kind: wire.Open, Text: p.send(wire.Action{Kind: wire.Share}).Link}).Edit != nil {
			t.Error("the link opens the editor")
		}
		if got := reader.open("ssh n2 vi /tmp/f").Text; got != text {
			t.Errorf("%s: the link has %q", line, got)
		}
	}
}

func TestFailedSaveCanBeRepeated(t *testing.T) {
	p := editorPage{t, New(panels.Views())}
	file := p.open("mkdir d; vi d/f")
	p.enter("rmdir d; ssh n3")
	commands := p.engine.run.World().Console().Commands()
	problems := map[string]string{"a": "No such file", "a\n\x01": "ine 2", strings.Repeat("a", 1<<15): "24576"}
	for text, want := range problems {
		if problem := p.save(file, text); !strings.Contains(problem, want) {
			t.Errorf("the problem is %q, want %q", problem, want)
		}
	}
	if p.engine.run.World().Console().Commands() != commands {
		t.Error("a failed save is in the run")
	}

	p.enter("ssh n1 mkdir d")
	if problem := p.save(file, "a"); problem != "" || p.open("ssh n1 vi d/f").Text != "a\n" {
		t.Errorf("the file was not saved where it was opened: %s", problem)
	}
}

func TestNothingRunsBeforeTheFileIsSaved(t *testing.T) {
	for _, line := range []string{"vi f && echo x > f", "vi f\necho x > f", "vi f\ncrash n3\necho x > f"} {
		p := editorPage{t, New(panels.Views())}
		p.open(line)
		if p.open("vi f").Text != "" {
			t.Errorf("%q went on after the editor", line)
		}
	}
}

func TestPastedFileKeepsItsBlankLines(t *testing.T) {
	const text = "kubectl get pods\n\n  crash n1\n"
	p := editorPage{t, New(panels.Views())}
	p.enter("cat > f <<EOF\n" + text + "EOF")
	if got := p.open("vi f").Text; got != text {
		t.Errorf("the file has %q", got)
	}
}

func TestAFileIsSavedOnlyInItsOwnRun(t *testing.T) {
	p := editorPage{t, New(panels.Views())}
	file := p.open("vi f")
	own := p.send(wire.Action{Kind: wire.Share}).Link

	p.send(wire.Action{Kind: wire.Open, Text: "#v=1&members=5"})
	if problem := p.save(file, "a"); !strings.Contains(problem, "Return to that run") {
		t.Errorf("in another run, the problem is %q", problem)
	}

	p.send(wire.Action{Kind: wire.Open, Text: own})
	if problem := p.save(file, "a"); problem != "" || p.open("vi f").Text != "a\n" {
		t.Errorf("the file was not saved after returning: %s", problem)
	}
}
