// Package timeslice has the clock that limits how long the engine computes in one tick.
package timeslice

import "time"

// NewClock returns an engine's clock. Tests replace it with Stepping, so that a tick does the same work on any machine.
var NewClock = func() func() time.Time { return time.Now }

// Stepping makes clocks that advance by one step each time they are read.
func Stepping(step time.Duration) func() func() time.Time {
	return func() func() time.Time {
		now := time.Unix(0, 0)
		return func() time.Time {
			now = now.Add(step)
			return now
		}
	}
}
