package export

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/textfile"
)

// lineBytesMax bounds a line of a trace. The first one has the whole tape: a script, and more of it in JSON.
const lineBytesMax = 8 * script.ScriptBytesMax

// LineError is why a trace cannot be read, or where its run goes another way.
type LineError struct {
	Line int // from 1
	Text string
}

func (e *LineError) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Text) }

// Import reads a trace, carries its run out again, and compares what happens with what the trace says. It returns the
// world at the end. The error is a LineError with the first difference, or that of the reader.
func Import(in io.Reader) (*world.World, error) {
	in, err := textfile.NewReader(in)
	if err != nil {
		return nil, err
	}
	t := trace{lines: bufio.NewScanner(in)}
	t.lines.Buffer(nil, lineBytesMax)
	r, err := t.header()
	if err != nil {
		return nil, err
	}
	w, begins := r.replay(func(rec *journal.Record) bool {
		err = t.compare(line(rec), rec)
		return err == nil
	})
	if begins != nil {
		return nil, t.fail(begins.Error())
	}
	if err == nil {
		err = t.compare(footer(w), nil)
	}
	if err != nil {
		return nil, err
	}
	if t.next() {
		return nil, t.fail("there is more text after the trace's last line")
	}
	return w, t.lines.Err()
}

// trace is a trace that is being read.
type trace struct {
	lines *bufio.Scanner
	at    int    // the number of the line
	model string // the version of the simulator that made it
}

// next moves to the next line that is not blank. It gives up on more blank lines than a script may have.
func (t *trace) next() bool {
	for blank := 0; ; blank++ {
		if t.at++; !t.lines.Scan() {
			return false
		}
		if strings.TrimSpace(t.lines.Text()) != "" || blank == script.LinesMax {
			return true
		}
	}
}

func (t *trace) fail(text string) error { return &LineError{t.at, text} }

// read returns the next line as a value, unless its text is the one that is wanted: then it has nothing to say.
func (t *trace) read(want string) (v json.Value, err error) {
	if !t.next() {
		if err := t.lines.Err(); errors.Is(err, bufio.ErrTooLong) {
			return v, t.fail("this line is too long for a trace")
		} else if err != nil {
			return v, err
		}
		return v, t.fail("the trace is incomplete: it ends before the run does")
	}
	if text := t.lines.Text(); text != want {
		if v, err = json.Parse(text); err != nil || v.Kind != json.IsObject {
			return v, t.fail("this is not a JSON object. The trace may have been cut off here")
		}
	}
	return v, nil
}

// header reads the run.
func (t *trace) header() (*Run, error) {
	h, err := t.read("")
	if err != nil {
		return nil, err
	}
	if h.Get("format").Text != traceFormat {
		return nil, t.fail("this is not an etcdscope trace")
	}
	t.model = h.Get("model").Text
	if v, ok := h.Get("version").Number(); !ok || v < 1 || v > TraceVersion {
		return nil, t.fail(fmt.Sprintf("the trace has version %s (model %s), but etcdscope %s reads version %d",
			h.Get("version").Compact(), t.model, version.Current, TraceVersion))
	}
	settings := h.Get("config")
	pairs := make([]config.Pair, len(settings.Keys))
	for i, key := range settings.Keys {
		pairs[i] = config.Pair{Key: key, Value: settings.List[i].Text}
	}
	r := &Run{}
	if r.Config, err = config.ParseStored(pairs); err != nil {
		return nil, t.fail(err.Error())
	}
	for i, c := range h.Get("tape").List {
		command, err := script.ParseStored(c.Get("command").Text)
		at, ok := instant(c.Get("at_us"))
		if err != nil || !ok || i > 0 && at < r.Tape[i-1].At {
			return nil, t.fail(fmt.Sprintf("command %d is invalid: %s", i+1, c.Compact()))
		}
		r.Tape = append(r.Tape, world.Timed{At: at, Command: command})
	}
	var ok bool
	if r.To, ok = instant(h.Get("end_us")); !ok {
		return nil, t.fail("end_us is out of range. A run lasts at most " + script.TimeMax.String())
	}
	return r, nil
}

func instant(v json.Value) (sim.Time, bool) {
	n, ok := v.Number()
	return sim.Time(n), ok && n >= 0 && sim.Time(n) <= script.TimeMax
}

// compare holds the next line to what the replay says, of a record or, without one, at the end. The order of
// fields does not matter, and neither does the wording of messages.
func (t *trace) compare(want string, rec *journal.Record) error {
	got, err := t.read(want)
	if err != nil || got.Kind == json.IsNull {
		return err
	}
	now, _ := json.Parse(want)
	for _, key := range comparedKeys {
		if had, has := got.Get(key), now.Get(key); !fact(key, had).Equal(fact(key, has)) {
			text := fmt.Sprintf("%s is %s in the trace, but %s in the replay", key, had.Compact(), has.Compact())
			if rec != nil {
				text += fmt.Sprintf(", where %v %s %s", rec.Where, rec.Verb(), rec.Detail())
			}
			return t.fail(text + t.modelNote())
		}
	}
	return nil
}

// comparedKeys are the fields of a version 1 trace that say what happened. "verb" and "detail" say it again for people,
// and a field that is added later is missing from older traces, so none of those is compared.
var comparedKeys = [...]string{"seq", "cause", "turn", "at_us", "where", "kind", "rule", "message", "from", "to",
	"due_us", "records", "journal_hash", "state_hash", "violation"}

// fact returns a field without its wording. A violation is the name of a rule, a colon and a sentence.
func fact(key string, v json.Value) json.Value {
	if key == "violation" {
		v.Text, _, _ = strings.Cut(v.Text, ":")
	}
	return v
}

// modelNote explains a difference if another model made the trace.
func (t *trace) modelNote() string {
	switch t.model {
	case version.Model:
		return ""
	case "":
		return " (the model has changed since this trace was made)"
	}
	return fmt.Sprintf(" (the model has changed since this trace was made: from %s to %s)", t.model, version.Model)
}
