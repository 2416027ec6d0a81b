package swarm

import (
	"iter"
	"runtime"
)

// aheadPerCPU is how many runs each CPU may finish while an earlier, slower one is still going.
const aheadPerCPU = 16

// outcomes judges the seeds on all CPUs, and yields the results in order. Only a window of them is held at a time.
func (o Options) outcomes() iter.Seq[outcome] {
	return func(yield func(outcome) bool) {
		cpus := runtime.GOMAXPROCS(0)
		window := make(chan chan outcome, cpus*aheadPerCPU)
		stop := make(chan struct{})
		defer close(stop)
		go o.startRuns(window, cpus, stop)

		for result := range window {
			if !yield(<-result) {
				return
			}
		}
	}
}

// startRuns starts the runs in order, at most cpus at once, and sends the channel of each one's result to window.
func (o Options) startRuns(window chan<- chan outcome, cpus int, stop <-chan struct{}) {
	defer close(window)
	running := make(chan struct{}, cpus)
	for i := range o.Runs {
		result := make(chan outcome, 1)
		select {
		case window <- result:
		case <-stop:
			return
		}

		running <- struct{}{}
		go func() {
			c := Generate(o.Seed+uint64(i), o)
			result <- outcome{c, Judge(c)}
			<-running
		}()
	}
}
