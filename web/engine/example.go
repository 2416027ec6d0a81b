package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/firstrun"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// beginExample starts the example.
func (e *Engine) beginExample(members int) error {
	cfg := config.Default()
	cfg.Members, cfg.Clients = members, 3
	if err := e.begin(cfg); err != nil {
		return err
	}
	x := executor.New(e.run)
	for _, s := range firstrun.Statements {
		for x.Begin(s); !x.Continue(player.Portion); {
		}
	}
	return nil
}

// afterExample returns the commands that follow the example's, and reports whether the run begins with those.
func (e *Engine) afterExample() (rest []world.Timed, ok bool) {
	tape, _ := e.run.Tape()
	return firstrun.After(tape)
}

// isExample reports whether the run has the example's commands and no others. That also holds after a reload.
func (e *Engine) isExample() bool {
	tape, _ := e.run.Tape()
	return firstrun.Is(tape)
}

// exampleRecords is about four minutes of the example as it plays. Older records are recomputed on demand.
const exampleRecords = 1 << 12

// trimExample keeps a page that is left running from filling its whole journal with heartbeats. Call it before time
// passes, so that no record is dropped unread.
func (e *Engine) trimExample() {
	if e.isExample() {
		e.run.World().Journal().Trim(exampleRecords)
	}
}

// yieldTo stops the example's writes before the user's first request or load, which they would soon push out of
// sight. They go on during faults, whose effects they show. It reports whether that was all that the command asks for.
func (e *Engine) yieldTo(c script.Command) (done bool) {
	load, isLoad := c.(script.Load)
	switch c.(type) {
	case script.Call, script.Shell, script.Load, script.CheckPerf, script.ServerAdd, script.ControlPlaneStart:
	default:
		return false
	}
	rest, ok := e.afterExample()
	tuned := slices.ContainsFunc(rest, func(t world.Timed) bool { _, is := t.Command.(script.Load); return is })
	if !ok || tuned || load.Client == "c2" || e.run.Do(script.Load{Client: "c2"}) != nil {
		return false
	}
	if !isLoad || load.Off() {
		e.say(wire.LineNote, "The example's background writes have stopped.")
	}
	return isLoad && load.Off()
}

// creditExample keeps the list of events from saying that the user gave the example's commands.
func (e *Engine) creditExample(events *wire.Events) {
	end := e.exampleSetupEnd()
	for i := 0; events != nil && i < len(events.Rows); i++ {
		if row := &events.Rows[i]; row.Own && row.At <= int64(end) {
			row.Where = tr.T("setup")
		}
	}
}

// exampleSetupEnd returns the time of the last command of the example or of the first screen's setup, or -1.
func (e *Engine) exampleSetupEnd() sim.Time {
	tape, _ := e.run.Tape()
	return firstrun.SetupEnd(tape)
}
