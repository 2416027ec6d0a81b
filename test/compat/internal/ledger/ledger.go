// Package ledger reads and replays the runs that are recorded for a model version.
//
// A ledger has one line for each run: a name, the journal hash, the state hash, a trail hash, and a link that holds the
// whole run. Unlike a golden hash, a line does not depend on a script that somebody may edit, so it never changes.
package ledger

import (
	"fmt"
	"math"
	"os"
	"strings"

	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/link"
)

// Hashes identify the outcome of a run, in the notation of `etcdscope hash`.
type Hashes struct{ Journal, State string }

// HashesOf returns the hashes of a world.
func HashesOf(w *world.World) Hashes {
	return Hashes{Journal: export.Hash(w.Journal().Hash()), State: export.Hash(w.Hash())}
}

// Entry is one recorded run.
type Entry struct {
	Name   string
	Hashes Hashes
	Trail  string // see Trail
	Link   string
}

// String returns the entry as a line of a ledger.
func (e Entry) String() string {
	return strings.Join([]string{e.Name, e.Hashes.Journal, e.Hashes.State, e.Trail, e.Link}, " ")
}

// Record returns the entry for the run that a world has had so far.
func Record(name string, w *world.World) (Entry, error) {
	run := link.Run{Model: version.Model, Config: link.ConfigOf(w.Config()), At: w.Now(), Hash: link.Digest(w.Hash())}
	for _, c := range w.Commanded() {
		run.Tape = append(run.Tape, link.Timed(c))
	}
	fragment, err := link.Encode(run)
	if err != nil {
		return Entry{}, err
	}
	trail, err := Trail(fragment)
	return Entry{Name: name, Hashes: HashesOf(w), Trail: trail, Link: fragment}, err
}

// Read reads a ledger file.
func Read(path string) ([]Entry, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var entries []Entry
	for line := range strings.Lines(string(data)) {
		f := strings.Fields(line)
		if len(f) != 5 {
			return nil, fmt.Errorf("%s:%d: want a name, three hashes and a link", path, len(entries)+1)
		}
		entries = append(entries, Entry{Name: f[0], Hashes: Hashes{Journal: f[1], State: f[2]}, Trail: f[3], Link: f[4]})
	}
	return entries, nil
}

// start returns the world of a link at its first instant, and the decoded link.
func start(fragment string) (*world.World, link.Run, error) {
	run, err := link.Decode(fragment, nil)
	if err != nil {
		return nil, run, err
	}
	cfg, err := run.Settings()
	if err != nil {
		return nil, run, err
	}
	var tape []world.Timed
	for _, c := range run.Tape {
		tape = append(tape, world.Timed(c))
	}
	w, err := world.New(cfg, tape)
	return w, run, err
}

// Replay returns the world of a link at the link's moment.
func Replay(fragment string) (*world.World, error) {
	w, run, err := start(fragment)
	if err != nil {
		return nil, err
	}
	w.Advance(run.At, math.MaxInt)
	return w, nil
}

// Trail combines the state hashes of many moments of a run. A link can be made at any moment, and the final hash does
// not cover state that exists only while something is under way, such as an open request or a running shell.
func Trail(fragment string) (string, error) {
	const turnsMax = 20_000
	w, run, err := start(fragment)
	if err != nil {
		return "", err
	}
	// Most of that state follows a command, so the samples are dense after each one and then thin out.
	var trail uint64
	for gap, commands, done := 1, 0, false; w.Turn() < turnsMax && !done && w.Broken() == nil; gap++ {
		done = w.Advance(run.At, gap)
		trail = rng.Mix(trail, w.Hash())
		if n := len(w.Commanded()); n > commands {
			gap, commands = 0, n
		}
	}
	return export.Hash(trail), nil
}

// Changed reports whether the run no longer goes as it was recorded. It follows the trail, and if toEnd is set it also
// compares the final hashes, which takes longer.
func (e Entry) Changed(toEnd bool) (bool, error) {
	trail, err := Trail(e.Link)
	if err != nil || trail != e.Trail || !toEnd {
		return trail != e.Trail, err
	}
	w, err := Replay(e.Link)
	return err != nil || HashesOf(w) != e.Hashes, err
}
