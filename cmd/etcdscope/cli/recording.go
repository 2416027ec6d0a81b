package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
)

// startsRecording looks at the start of a file without consuming it.
func startsRecording(in *bufio.Reader) bool {
	const enough = 64
	start, _ := in.Peek(enough) // A shorter file is looked at whole.
	return recording.Is(string(start))
}

// isOversizedRecording tells by a file's size, without consuming any of it. A pipe has to be read up to the limit.
func isOversizedRecording(in io.Reader) bool {
	file, isFile := in.(*os.File)
	if !isFile {
		return false
	}
	info, err := file.Stat()
	if err != nil || info.Size() <= recording.FileBytesMax {
		return false
	}
	return startsRecording(bufio.NewReader(io.NewSectionReader(file, 0, info.Size())))
}

// replayRecording replays what `etcdscope cluster --record` has saved, and compares the hashes.
func replayRecording(name string, in io.Reader, s Streams) int {
	var r recording.Reader
	var w *world.World
	err := withinMaxBudget(func() (err error) {
		if err := readRecording(in, &r); err != nil {
			return err
		}
		w, err = world.New(*r.Config, r.Tape)
		if err == nil {
			w.Advance(r.Known, ever)
		}
		return err
	})
	if err != nil {
		_, _ = fmt.Fprintf(s.Err, "etcdscope: %s: %v\n", name, err)
		return usage
	}

	replayed := recording.EndOf(w)
	switch {
	case r.End == nil:
		_, _ = fmt.Fprintf(s.Err, "%s: the recording stops at %v without its last line, so there is no hash to compare\n",
			name, r.Known)
		return bad
	case r.End.Matches(w):
		_, _ = fmt.Fprintf(s.Out, "%s: replays exactly: %d events in %v: journal %s  state %s\n", name,
			w.Journal().Next()-1, w.Now(), replayed.Journal, replayed.State)
		return ok
	}
	_, _ = fmt.Fprintf(s.Err, "%s: the replay differs: its journal's hash is %s, and the recording has %s\n", name,
		replayed.Journal, r.End.Journal)
	if r.Model != version.Model {
		_, _ = fmt.Fprintf(s.Err, "The model has changed since it was made: from %q to %s.\n", r.Model, version.Model)
	}
	return bad
}

func readRecording(in io.Reader, into *recording.Reader) error {
	const pieceSize = 1 << 20
	for piece := make([]byte, pieceSize); ; {
		n, err := in.Read(piece)
		if wrong := into.Read(string(piece[:n])); wrong != nil {
			return wrong
		}
		if errors.Is(err, io.EOF) {
			return into.Close()
		}
		if err != nil {
			return err
		}
	}
}
