package recording

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
)

// Header returns the first lines of a recording.
func Header(cfg config.Config) string {
	cfg.Memory = 0 // It depends on the machine.
	var settings script.Config
	for _, p := range cfg.Pairs() {
		settings.Pairs = append(settings.Pairs, script.Pair{Key: p.Key, Value: p.Value})
	}
	return signature + strconv.Itoa(Version) + ". It contains every key, value and password that the programs sent.\n" +
		"model " + version.Model + "\n" +
		settings.String() + "\n"
}

// CommandLine returns the line for a command.
func CommandLine(at sim.Time, c script.Command) string { return micros(at) + " " + c.String() + "\n" }

// NowLine returns the line that tells a follower how far it may go.
func NowLine(at sim.Time) string { return "now " + micros(at) + "\n" }

// Line returns the last line.
func (e End) Line() string {
	line := "end " + micros(e.At) + " " + e.Journal + " " + e.State
	if e.Full {
		line += " full"
	}
	return line + "\n"
}

func micros(t sim.Time) string { return strconv.FormatInt(int64(t), 10) }

// Of returns the recording of a replay so far.
func Of(w *world.World) string {
	w = w.Clone()
	w.Advance(w.Now(), 1<<30) // A replay takes the whole of its last instant.

	var text strings.Builder
	text.WriteString(Header(w.Config()))
	for _, done := range w.Commanded() {
		text.WriteString(CommandLine(done.At, done.Command))
	}
	text.WriteString(EndOf(w).Line())
	return text.String()
}
