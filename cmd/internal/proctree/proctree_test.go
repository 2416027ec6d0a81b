//go:build unix

package proctree

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"syscall"
	"testing"
)

func TestFamily(t *testing.T) {
	child, grandchild := process{11, 10, "a"}, process{5, 11, "b"}
	orphan, orphansChild := process{20, 1, "c"}, process{21, 20, "d"}
	sibling, reused := process{12, 9, "e"}, process{30, 1, "later"}
	running := []process{grandchild, {10, 9, "root"}, child, sibling, orphan, orphansChild, reused}
	known := []process{orphan, {30, 10, "earlier"}, {40, 10, "exited"}}

	want := []process{orphan, child, orphansChild, grandchild}
	if got := family(running, 10, known); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestEachListHasThisProcess(t *testing.T) {
	lists := map[string]func() []process{}
	if runtime.GOOS == "linux" {
		lists["/proc"] = listFromProc
	}
	if exec.Command("ps", "-o", "lstart=").Run() == nil {
		lists["ps"] = listFromPS
	}
	isThis := func(p process) bool { return p.id == os.Getpid() && p.parent == os.Getppid() && p.started != "" }
	for name, list := range lists {
		if !slices.ContainsFunc(list(), isThis) {
			t.Errorf("%s lacks it", name)
		}
	}
}

func TestFinishKillsAChildThatIgnoresTheSignal(t *testing.T) {
	program := exec.Command("sh", "-c", `sh -c 'trap "" TERM; echo ready; read line; echo "$line"'; exit`)
	in, _ := program.StdinPipe()
	pipe, _ := program.StdoutPipe()
	if err := program.Start(); err != nil {
		t.Fatal(err)
	}
	out := bufio.NewReader(pipe)
	_, _ = out.ReadString('\n')

	tree := Of(program.Process)
	tree.Signal(syscall.SIGTERM)
	_, _ = program.Process.Wait() // Unlike program.Wait, this leaves the pipes open.
	killed := tree.Finish(0)

	_, _ = io.WriteString(in, "alive\n")
	if answer, _ := io.ReadAll(out); killed != 1 || len(answer) > 0 {
		t.Errorf("%d were killed, and the child says %q", killed, answer)
	}
}
