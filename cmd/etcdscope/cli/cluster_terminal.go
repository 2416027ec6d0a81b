package cli

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/live/control"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// readTerminal runs each line of standard input as a script. Lines from a pipe wait for each other.
func (c *liveCluster) readTerminal(ctx context.Context, quit func()) {
	if c.streams.In == nil {
		return
	}
	interactive := isTerminal(c.streams.In)
	keepRunningInBackground()

	lines := bufio.NewScanner(c.streams.In)
	lines.Buffer(nil, script.ScriptBytesMax)
	for lines.Scan() {
		line := strings.TrimSpace(lines.Text())
		if line == "quit" || line == "exit" {
			quit()
			return
		}
		if c.answerHelp(line) {
			continue
		}

		job, err := c.startLine(line)
		switch {
		case err != nil:
			c.notices.add(err.Error())
		case interactive:
			go c.await(ctx, job)
		default:
			c.await(ctx, job)
		}
	}
}

// answerHelp reports whether the line has asked for help.
func (c *liveCluster) answerHelp(line string) bool {
	answer, isHelp, err := control.Help(line)
	if err != nil {
		answer = err.Error() + "\n"
	} else if line == "help" {
		answer += "To stop the cluster, type quit.\n"
	}
	_, _ = io.WriteString(c.notices, answer)
	return isHelp
}

func (c *liveCluster) startLine(line string) (job *realtime.Job, err error) {
	list, err := realtime.Parse(line)
	if err == nil {
		job, err = c.instance.Cluster.Start(list, realtime.WithOutput)
	}
	if mistakes, is := errors.AsType[script.Errors](err); is {
		return nil, errors.New(mistakes[0].Sentence())
	}
	return job, err
}

func (c *liveCluster) await(ctx context.Context, job *realtime.Job) {
	if failure, is := errors.AsType[*realtime.Failure](job.Wait(ctx, c.notices)); is {
		c.notices.add(failure.Error())
	}
}

// notices prints for the cluster, which must not wait for a terminal that is stopped or a pipe that is full.
type notices struct {
	out     *lockedWriter
	pending chan string // "" ends them
	dropped atomic.Bool
	done    chan struct{}
}

func newNotices(out io.Writer) *notices {
	const backlog = 1024
	n := &notices{out: &lockedWriter{to: out}, pending: make(chan string, backlog), done: make(chan struct{})}
	go func() {
		defer close(n.done)
		for text := <-n.pending; text != ""; text = <-n.pending {
			if n.dropped.Swap(false) {
				text += "(Some messages were dropped.)\n"
			}
			_, _ = io.WriteString(n.out, text)
		}
	}()
	return n
}

func (n *notices) add(line string) { _, _ = io.WriteString(n, line+"\n") }

func (n *notices) Write(text []byte) (int, error) {
	if len(text) == 0 {
		return 0, nil
	}
	select {
	case n.pending <- string(text):
	default:
		n.dropped.Store(true)
	}
	return len(text), nil
}

// shared returns the stream for a program that prints beside the notices. A file is passed on as it is, so that the
// program can tell whether it is a terminal.
func (n *notices) shared() io.Writer {
	if file, is := unescaped(n.out.to).(*os.File); is {
		return file
	}
	return n.out
}

// close prints what is pending.
func (n *notices) close() {
	n.pending <- ""
	<-n.done
}

type lockedWriter struct {
	mu sync.Mutex
	to io.Writer
}

func (w *lockedWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.to.Write(p)
}
