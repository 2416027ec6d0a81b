package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/textfile"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/still"
)

// formats are what a run can be exported as.
var formats = []struct {
	name, text string
	write      func(io.Writer, *export.Run) error
}{
	{"trace", "every event as JSON Lines, which etcdscope import can replay", export.Trace},
	{"shiviz", "a log with vector clocks, for ShiViz", export.ShiViz},
	{"mermaid", "a sequence diagram of a short time range, for Mermaid", export.Mermaid},
	{"perfetto", "messages, fsyncs and requests on a time axis, for ui.perfetto.dev", export.Perfetto},
	{"porcupine", "each key's client history, as Porcupine's HTML page", export.Porcupine},
	{"elle", "the client history as EDN, for Jepsen and Elle (rw-register)", export.Elle},
	{"story", "what the page says about each command: the verdict and the steps, as plain text", story},
	{"svg", "a picture of the final state, or of the times in --at", nil},
}

// exportRun carries out a script and writes what happened for another program.
func exportRun(args []string, s Streams) int {
	f := flags("export", s)
	list := ""
	for _, x := range formats {
		list += "\n" + x.name + ": " + x.text
	}
	as := f.String("as", "", "output format:"+list)
	from := f.String("from", "0s",
		"start of the time range to export; traces and histories always start at 0")
	to := f.String("to", "", "end of the time range (default: the end of the script)")
	at := f.String("at", "", "comma-separated times to draw, such as 500ms,1s,2s")
	views := strings.Join(still.Views(), ", ")
	view := f.String("view", still.Views()[0], "the view that a picture shows: "+views)
	isFigure := f.Bool("figure", false, "read the script as render does, and press all of its buttons and steps")
	rest, err := parse(f, args, 1)
	if err != nil {
		return usage
	}
	if !slices.Contains(still.Views(), *view) {
		fmt.Fprintf(s.Err, "etcdscope: unknown view %q. The views are: %s\n", *view, views)
		return usage
	}
	write := writerOf(*as, *at, *view)
	if write == nil {
		fmt.Fprintf(s.Err, "etcdscope: unknown format %q. To list the formats, run: etcdscope export --help\n", *as)
		return usage
	}
	var result *runner.Result
	var code int
	if *isFigure {
		result, code = runFigure(rest[0], s)
	} else {
		result, code = runFile(rest[0], runner.Options{}, s)
	}
	if result == nil {
		return code
	}
	run := export.Of(result.World)
	if run.From, err = sim.ParseTime(*from); err == nil && *to != "" {
		run.To, err = sim.ParseTime(*to)
	}
	if err == nil && (run.From > run.To || run.To > result.World.Now()) {
		err = fmt.Errorf("cannot export from %v to %v: the run ends at %v", run.From, run.To, result.World.Now())
	}
	if err == nil {
		result.World = nil // The export replays the run, and needs the memory.
		err = replayWithin(run, func() error { return write(s.Out, run) })
	}
	if err != nil {
		fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
		return usage
	}
	return verdict(rest[0], result, s)
}

// writerOf returns what writes a format; nil if there is none of that name.
func writerOf(name, moments, view string) func(io.Writer, *export.Run) error {
	for _, x := range formats {
		if x.name == name && x.write != nil {
			return x.write
		}
	}
	if name != "svg" {
		return nil
	}
	return func(out io.Writer, r *export.Run) error { return picture(out, r, moments, view) }
}

// The size of a picture, and what it may cost: the script is one's own.
var (
	pictureSize   = scene.Size{W: 960, H: 540}
	pictureBudget = still.Budget{Turns: ever, Bytes: ever}
)

// story writes what the simulator's page would say about a run.
func story(out io.Writer, r *export.Run) error {
	return still.Story(out, still.Link(r.Config, r.Tape, ""), r.From, r.To, pictureBudget)
}

// picture draws a run at its end, or at several moments as a strip.
func picture(out io.Writer, r *export.Run, moments, view string) error {
	l := still.Link(r.Config, r.Tape, view)
	if moments == "" {
		moments = r.To.String()
	}
	var at []sim.Time
	for text := range strings.SplitSeq(moments, ",") {
		t, err := sim.ParseTime(text)
		if err != nil {
			return err
		}
		if t > r.To {
			return fmt.Errorf("cannot draw %v: the run ends at %v", t, r.To)
		}
		at = append(at, t)
	}
	var text string
	var err error
	if len(at) == 1 {
		text, err = still.SVG(l, at[0], pictureSize, pictureBudget)
	} else {
		text, err = still.Strip(l, at, pictureSize, pictureBudget)
	}
	if err == nil {
		_, err = io.WriteString(out, text)
	}
	return err
}

// importTrace replays a trace and says whether the same happens.
func importTrace(args []string, s Streams) int {
	rest, err := parse(flags("import", s), args, 1)
	if err != nil {
		return usage
	}
	in := s.In
	if rest[0] != "-" {
		file, err := os.Open(rest[0])
		if err != nil {
			fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
			return usage
		}
		defer file.Close()
		in = file
	}
	if isOversizedRecording(in) {
		fmt.Fprintf(s.Err, "etcdscope: %s: %v\n", rest[0], recording.ErrTooLarge)
		return usage
	}
	in, err = textfile.NewReader(in)
	if err != nil {
		fmt.Fprintf(s.Err, "etcdscope: %s: %v\n", rest[0], err)
		return usage
	}
	text := bufio.NewReader(in)
	if startsRecording(text) {
		return replayRecording(rest[0], text, s)
	}

	var w *world.World
	err = withinMaxBudget(func() (err error) {
		w, err = export.Import(text)
		return err
	})
	if wrong := (*export.LineError)(nil); errors.As(err, &wrong) {
		fmt.Fprintf(s.Err, "%s:%d: %s\n", rest[0], wrong.Line, wrong.Text)
		return bad
	}
	if err != nil {
		fmt.Fprintf(s.Err, "etcdscope: %s: %v\n", rest[0], err)
		return usage
	}
	fmt.Fprintf(s.Out, "%s: replays exactly: %d events in %v\n", rest[0], w.Journal().Next()-1, w.Now())
	return ok
}
