package engine

import (
	"errors"
	"strings"

	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// exportTurns is how many turns an export may replay here: some minutes of a quiet cluster, a few seconds of work.
const exportTurns = 50_000

// exported returns the run that a world has had so far as a file for another program.
func exported(w *world.World, format wire.Format, from sim.Time) (wire.File, error) {
	if format == wire.AsScript {
		return wire.File{Ending: ".etcd", Text: scriptOf(w)}, nil
	}
	write, ending := export.Trace, ".jsonl"
	if format == wire.AsMermaid {
		write, ending = export.Mermaid, ".mmd"
	}
	run := export.Of(w)
	run.Config.Memory = 0 // another machine has another
	run.From, run.Turns = from, exportTurns
	var b strings.Builder
	err := write(&b, run)
	if errors.Is(err, export.ErrLong) {
		err = msg.Errorf("%v. To keep the whole run, save its link instead", err)
	}
	if err != nil {
		return wire.File{}, err
	}
	return wire.File{Ending: ending, Text: b.String()}, nil
}

// scriptOf returns the settings of a world and the commands that it has had, a line each.
func scriptOf(w *world.World) string {
	var settings script.Config
	for _, p := range player.LinkOf(w.Config(), nil).Config {
		settings.Pairs = append(settings.Pairs, script.Pair{Key: p.Key, Value: p.Value})
	}
	lines := []string{settings.String()}
	for _, t := range w.Commanded() {
		lines = append(lines, script.At{At: t.At, Command: t.Command}.String())
	}
	return strings.Join(lines, "\n")
}
