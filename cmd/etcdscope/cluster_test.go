//go:build unix

package main

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"
)

// nested is a shell that dies of a signal without passing it on. Its child repeats a line of input, if it is alive.
const nested = `sh -c 'echo ready; read line; echo "$line"'; exit`

// startNested starts a cluster that runs those shells, and waits until the inner one reads.
func startNested(t *testing.T, cluster *exec.Cmd) (in *os.File, out *bufio.Reader) {
	t.Helper()
	// These are not the pipes of exec.Cmd, which it would close when the cluster exits.
	pipe := func() (r, w *os.File) {
		r, w, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _, _ = r.Close(), w.Close() })
		return r, w
	}
	theirIn, in := pipe()
	ourOut, theirOut := pipe()
	cluster.Stdin, cluster.Stdout = theirIn, theirOut
	if err := cluster.Start(); err != nil {
		t.Fatal(err)
	}
	_ = theirOut.Close()

	out = bufio.NewReader(ourOut)
	if line, err := out.ReadString('\n'); line != "ready\n" {
		t.Fatalf("read %q: %v", line, err)
	}
	return in, out
}

func TestASignalEndsTheChildrenOfAClustersProgram(t *testing.T) {
	// If the tests run under nohup or in the background, this keeps the cluster from inheriting ignored signals.
	caught := make(chan os.Signal, 1)
	signal.Notify(caught, syscall.SIGHUP, syscall.SIGINT)
	defer signal.Stop(caught)

	for _, s := range []syscall.Signal{syscall.SIGTERM, syscall.SIGHUP, syscall.SIGINT} {
		cluster := program("cluster", "--port", "0", "--", "sh", "-c", nested)
		in, out := startNested(t, cluster)
		if err := cluster.Process.Signal(s); err != nil {
			t.Fatal(err)
		}
		_ = cluster.Wait() // The exit code is checked.

		_, _ = io.WriteString(in, "alive\n")
		answer, _ := io.ReadAll(out)
		if code := cluster.ProcessState.ExitCode(); code != 128+int(s) || len(answer) > 0 {
			t.Errorf("after %v, the exit code is %d, and the child says %q", s, code, answer)
		}
	}
}

// The program inherits an ignored signal only if the cluster has not asked for it.
func TestAClusterLeavesNohupInForce(t *testing.T) {
	plain := program("cluster", "--port", "0", "--", "sh", "-c", "kill -HUP $PPID $$; echo alive")
	cluster := exec.Command("sh", append([]string{"-c", `trap '' HUP; exec "$@"`, "nohup"}, plain.Args...)...)
	cluster.Env = plain.Env
	if answer, err := cluster.Output(); err != nil || string(answer) != "alive\n" {
		t.Errorf("the program says %q: %v", answer, err)
	}
}
