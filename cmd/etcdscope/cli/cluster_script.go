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
		} else if skipped, is := errors.AsType[*realtime.Skipped](err); is {
			at := skipped.Line.Where()
			c.reportUntested(fmt.Sprintf("%s:%d:%d: %v. Move it earlier, or make the program run for longer.", name,
				at.Line, at.Col, skipped))
		}
	}()
	return ended
}

// reportUntested says that the program has not met the script's faults, which fails the script unless --strict=false.
func (c *liveCluster) reportUntested(text string) {
	if c.options.strict {
		c.scriptFailed.Store(true)
	} else {
		text = "Warning: " + text
	}
	c.notices.add(text)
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

// checkMissedFaults is for after the cluster has stopped. A script without a program may be only a demonstration,
// and one that has failed had its faults cut short.
func (c *liveCluster) checkMissedFaults() {
	o := c.options
	seen := c.instance.Cluster.Exposure()
	isMissed := seen.HadFault && !seen.Exposed
	if o.scriptFile == "" || c.scriptFailed.Load() || !isMissed {
		return
	}

	if seen.Connected {
		c.reportUntested("Every fault was over before the program connected. In " + o.scriptFile +
			", time the faults with run instead of at, and begin with: " + waitForProgram)
	} else if len(o.program) > 0 {
		c.reportUntested("The program never connected, so it met none of the faults. Check that it uses " +
			"ETCDCTL_ENDPOINTS. If it is go test, pass -count=1 so that it cannot report a cached result.")
	}
}
