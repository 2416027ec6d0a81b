package recording

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Reader reads a recording in pieces of any size. The zero value is ready to use.
type Reader struct {
	Model  string
	Config *config.Config // nil until its line has been read
	Tape   []world.Timed
	Known  sim.Time // up to when the run can be replayed
	End    *End     // nil until the last line has been read

	partial string // of a line
	lines   int
	size    int
}

// Read takes the next piece. After an error, the Reader holds what came before the line that the error names.
func (r *Reader) Read(piece string) error {
	text := r.partial + piece
	r.partial = ""
	for line := range strings.Lines(text) {
		if !strings.HasSuffix(line, "\n") {
			r.partial = line
			break
		}
		r.lines++
		if err := r.line(strings.TrimSpace(line)); err != nil {
			return msg.Errorf("line %d: %v", r.lines, msg.Of(err))
		}
	}

	if len(r.partial) > script.RPCBytesMax || r.size > BytesMax {
		return ErrTooLarge
	}
	return nil
}

// Close says that nothing more will come. Without its last line, as after kill -9, a recording ends at its last
// complete command, and End stays nil.
func (r *Reader) Close() error {
	if isEnd := strings.HasPrefix(r.partial, "end "); isEnd && r.End == nil {
		_ = r.line(strings.TrimSpace(r.partial)) // If it is cut off, it is as good as missing.
	}
	if r.Config == nil {
		return errNotRecording
	}
	if n := len(r.Tape); r.End == nil && n > 0 {
		r.Known = max(r.Known, r.Tape[n-1].At)
	}
	return nil
}

var errNotRecording = msg.Errorf("this is not a recording of etcdscope cluster")

func (r *Reader) line(text string) error {
	word, rest, _ := strings.Cut(text, " ")
	if word != "now" {
		r.size += len(text) + 1
	}

	switch {
	case r.lines == 1:
		return checkSignature(text)
	case text == "":
		return nil
	case r.End != nil:
		return msg.Errorf("there is more text after the recording's last line")
	case r.Config == nil && word == "model":
		r.Model = rest
		return nil
	case r.Config == nil:
		return r.settings(text)
	case word == "now":
		at, _ := r.instant(rest) // One that is before the last command says nothing new.
		r.Known = max(r.Known, at)
		return nil
	case word == "end":
		return r.end(strings.Fields(rest))
	}
	return r.command(word, rest)
}

func checkSignature(text string) error {
	rest, is := strings.CutPrefix(strings.TrimPrefix(text, byteOrderMark), signature)
	number, _, _ := strings.Cut(rest, ".")
	version, err := strconv.Atoi(number)
	switch {
	case !is || err != nil || version < 1:
		return errNotRecording
	case version > Version:
		return msg.Errorf("the recording has version %d, but this release reads version %d", version, Version)
	}
	return nil
}

func (r *Reader) settings(text string) error {
	list, err := script.ParseScript(text)
	if err != nil || len(list) != 1 {
		return errNotRecording
	}
	line, is := list[0].(script.Config)
	if !is {
		return errNotRecording
	}
	line.Pairs = append(line.Pairs, script.FormerDefaults.Missing(line.Pairs)...)
	cfg, mistakes := executor.Config([]script.Statement{line})
	if mistakes != nil {
		return msg.Errorf("%v", mistakes[0].Problem())
	}
	r.Config = &cfg
	return nil
}

// instant reads a time, which must not be before that of the last command.
func (r *Reader) instant(text string) (sim.Time, error) {
	number, err := strconv.ParseInt(text, 10, 64)
	at := sim.Time(number)
	n := len(r.Tape)
	if err != nil || at < 0 || at > script.TimeMax || n > 0 && at < r.Tape[n-1].At {
		return 0, msg.Errorf("a command has an invalid time")
	}
	return at, nil
}

func (r *Reader) command(when, text string) error {
	at, err := r.instant(when)
	if err != nil {
		return err
	}
	c, err := script.ParseStored(text)
	if mistake, is := err.(*script.Error); is {
		return msg.Errorf("%v", mistake.Problem())
	}

	r.Tape = append(r.Tape, world.Timed{At: at, Command: c})
	r.Known = max(r.Known, at-1) // More commands may have the same time.
	return nil
}

func (r *Reader) end(fields []string) error {
	const hashLength = 16
	if len(fields) < 3 || len(fields[2]) != hashLength {
		return msg.Errorf("the last line is incomplete")
	}
	at, err := r.instant(fields[0])
	if err != nil {
		return err
	}
	r.End = &End{At: at, Journal: fields[1], State: fields[2], Full: len(fields) > 3}
	r.Known = at
	return nil
}
