package sim

// Database work (backend commits, defragmentation, snapshots and startup) does not wait for a healthy disk. On a slow
// or stalled disk it proceeds in short steps, so that it follows the disk's state as that changes. It runs beside the
// fsyncs of the write-ahead log and does not delay them.

// workStep is the longest time for which database work goes on without checking the disk's state.
const workStep = 25 * Millisecond

// Delays reports whether the disk is slow or stalled.
func (d *Disk) Delays() bool { return d.Stalled || d.Slow > 1 }

// Cost returns how long a number of consecutive fsyncs would take from now on if the disk were healthy and idle.
func (d *Disk) Cost(now Time, fsyncs int) Time {
	healthy := Disk{fsync: d.fsync, noise: d.noise, IOPS: d.IOPS}
	done := now
	for range fsyncs {
		done, _ = healthy.Sync(done, 0)
	}
	return done - now
}

// Work does the next step of work that would take a healthy disk the time left. It returns how long the step takes, and
// how much work remains after it.
func (d *Disk) Work(left Time) (wait, rest Time) {
	if d.Stalled {
		return workStep, left
	}
	slow := Time(max(d.Slow, 1))
	done := min(left, max(workStep/slow, 1))
	return done * slow, left - done
}
