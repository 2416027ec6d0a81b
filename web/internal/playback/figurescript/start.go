package figurescript

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/steps"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/pace"
)

// Start begins a new run, and its setup.
func (sc *Script) Start() error {
	list, err := sc.Program.compile(sc.Program.Setup.Lines, nil)
	if err != nil {
		return sc.Program.blame(err)
	}
	cfg, err := sc.configuration(list)
	if err != nil {
		return sc.Program.blame(err)
	}
	if err := sc.begin(func() error { return sc.Player.Begin(cfg, nil) }); err != nil {
		return err
	}
	err = sc.Program.verify(list, sc.Player.Run.World().Aliases(), cfg.Placement.Names())
	if err != nil && !sc.Lenient {
		return err
	}
	if sc.Program.ChangesView() {
		if err := sc.TurnTo(sc.Spec.View); err != nil {
			return err
		}
	}
	sc.Program.started = sc.Program.expandedSetup()
	sc.Task = &Task{runner: sc.setupRunner(list, cfg), Setup: true, section: &sc.Program.Setup,
		Expects: !sc.Program.Variables.Moved() && len(sc.Settings) == 0}
	sc.Player.Job = &player.Job{Kind: player.Preparing, Work: sc.work}
	if err := sc.followControls(); err != nil || !sc.Sweeps() {
		return err
	}
	return sc.startSweep()
}

// setupRunner elects n1 before the setup's lines, unless the author wants to show how the cluster starts.
func (sc *Script) setupRunner(list []steps.Line, cfg config.Config) *steps.Runner {
	cold := slices.ContainsFunc(list, func(in steps.Line) bool { return strings.HasPrefix(in.Text, "start ") })
	if cold || cfg.HasStart() {
		return steps.New(sc.Player.Run, list)
	}
	runner := steps.New(sc.Player.Run, append([]steps.Line{{Text: "clear"}}, list...))
	election := []script.Statement{
		script.Do{Command: script.Campaign{Member: "n1"}},
		script.RunUntil{Goal: script.UntilLeader},
	}
	if settle := 2 * pace.ElectionTimeout(sc.Player.Run.World()); !hasLineDueBy(list, settle) {
		election = append(election, script.Run{For: settle})
	}
	runner.Wait(election...)
	return runner
}

// hasLineDueBy reports whether a line such as "at 1s crash n1" would come too late after an instant.
func hasLineDueBy(list []steps.Line, instant sim.Time) bool {
	return slices.ContainsFunc(list, func(l steps.Line) bool {
		timed, isTimed := l.Statement.(script.At)
		return isTimed && timed.At <= instant
	})
}

// Rerun starts over if the setup depends on the control that has moved. With the rerun control, it also takes the
// steps so far again.
func (sc *Script) Rerun() error {
	if taken := sc.Pressed; sc.Has("rerun") && taken > 0 {
		if err := sc.Start(); err != nil {
			return err
		}
		return sc.pressUpTo(taken)
	}
	if sc.Program.started == sc.Program.expandedSetup() && !sc.Sweeps() {
		return sc.followControls()
	}
	return sc.Start()
}

func (sc *Script) configuration(list []steps.Line) (config.Config, error) {
	var settings script.Config
	var at steps.Line
	if len(list) > 0 {
		settings, _ = list[0].Statement.(script.Config)
		at = list[0]
	}
	for key, value := range sc.Settings {
		settings.Pairs = append(slices.DeleteFunc(settings.Pairs, func(p script.Pair) bool { return p.Key == key }),
			script.Pair{Key: key, Value: value})
	}
	cfg, errs := executor.Config([]script.Statement{settings})
	if errs != nil {
		return cfg, mistakeAt(at, tr.Of(errs[0].Problem()))
	}
	return cfg, nil
}
