package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// waitForProgram is the line that keeps a script from running ahead of a program that is slow to start.
const waitForProgram = "run until c1.acknowledged > 0 within 5m"

// startScript returns a channel that is closed when the script has ended, or the cluster has.
func (c *liveCluster) startScript() <-chan struct{} {
	ended := make(chan struct{})
	job, _ := c.instance.Cluster.Start(c.options.script, realtime.WithOutput) // It has been checked.
	go func() {
		defer close(ended)
		name := c.options.scriptFile
		err := job.Wait(context.Background(), c.notices)
		if failure, is := errors.AsType[*realtime.Failure](err); is {
			c.scriptFailed.Store(true)
			c.notices.add(fmt.Sprintf("%s:%d:%d: %v", name, failure.Pos.Line, failure.Pos.Col, failure))
			c.repairAfter(failure)
		} else if err != nil && name != "" && !c.options.report { // A report lists the faults that did happen.
			c.notices.add("Warning: the cluster stopped before " + name + " had finished, so some of its lines never ran. " +
				"To make that a failure, end the script with: run until leader")
		}
	}()
	return ended
}

// repairAfter stands in for the lines that would have ended the script's faults. Without it, a program that waits for
// the cluster would hang.
func (c *liveCluster) repairAfter(failure *realtime.Failure) {
	hadFault, err := c.instance.Cluster.Repair()
	if errors.Is(err, realtime.ErrStopped) {
		return
	}

	text := fmt.Sprintf("The script failed at line %d, so the rest of it will not run.", failure.Pos.Line)
	if err != nil {
		text += " Some faults could not be repaired: " + err.Error()
	} else if hadFault {
		text += " Its faults have been repaired."
	}
	c.notices.add(text)
}

// warnOfMissedFaults is for after the cluster has stopped. A script without a program may be only a demonstration,
// and one that has failed had its faults cut short.
func (c *liveCluster) warnOfMissedFaults() {
	o := c.options
	seen := c.instance.Cluster.Exposure()
	isMissed := seen.HadFault && !seen.Exposed
	if o.scriptFile == "" || c.scriptFailed.Load() || !isMissed {
		return
	}

	if seen.Connected {
		c.notices.add("Warning: every fault was over before the program connected. In " + o.scriptFile +
			", time the faults with run instead of at, and begin with: " + waitForProgram)
	} else if len(o.program) > 0 {
		c.notices.add("Warning: the program never connected, so it met none of the faults. Check that it uses " +
			"ETCDCTL_ENDPOINTS. If it is go test, pass -count=1 so that it cannot report a cached result.")
	}
}
