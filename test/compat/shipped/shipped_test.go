//go:build node

package shipped_test

import (
	"bufio"
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	goversion "go/version"
	"io"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/swarm"
	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/build/optimized"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/test/compat/internal/ledger"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// worker is the engine of the shipped binary, running in Node.
type worker struct {
	in  io.Writer
	out *bufio.Reader
}

// forEachToolchain builds the binary with each tested version of Go, and runs test on the directory that holds
// app.wasm and wasm_exec.js. Outside the full tier, it uses only the first version.
func forEachToolchain(t *testing.T, test func(t *testing.T, goVersion, dir string)) {
	root, err := build.FindRoot(".")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range tier.Choose(build.Tested[:1], build.Tested) {
		goVersion := goversion.Lang(name)
		t.Run(goVersion, func(t *testing.T) {
			dir := t.TempDir()
			toolchain, err := build.GetToolchain(t.Context(), root, name)
			if err == nil {
				err = optimized.BuildWith(t.Context(), toolchain, dir)
			}
			if err != nil {
				t.Fatal(err)
			}
			test(t, goVersion, dir)
		})
	}
}

func startWorker(t *testing.T, dir string) worker {
	t.Helper()
	node := exec.Command("node", "testdata/worker.js", dir)
	node.Stderr = os.Stderr
	in, err := node.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := node.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := node.Start(); err != nil {
		t.Fatalf("this test needs Node: %v", err)
	}
	t.Cleanup(func() {
		if err := errors.Join(in.Close(), node.Wait()); err != nil {
			t.Errorf("node: %v", err)
		}
	})
	return worker{in, bufio.NewReader(out)}
}

func (w worker) tick(actions ...wire.Action) (r wire.Reply, err error) {
	data, err := wire.Encode(&wire.Tick{Version: wire.Version, Actions: actions})
	if err != nil {
		return r, err
	}
	if _, err := fmt.Fprintln(w.in, base64.StdEncoding.EncodeToString(data)); err != nil {
		return r, err
	}
	line, err := w.out.ReadString('\n')
	if err != nil {
		return r, fmt.Errorf("the engine has stopped: %w", err)
	}
	data, err = base64.StdEncoding.DecodeString(line)
	if err != nil {
		return r, fmt.Errorf("the engine printed %q", line)
	}
	err = wire.Decode(data, &r)
	if err == nil && r.Fatal != "" {
		err = errors.New(r.Fatal)
	}
	return r, err
}

// check opens a recorded run and compares the digest at its end. The state hash behind it includes the journal hash.
func (w worker) check(t *testing.T, e ledger.Entry) {
	t.Helper()
	native, err := strconv.ParseUint(e.Hashes.State, 16, 64)
	if err != nil {
		t.Fatal(err)
	}
	r, err := w.tick(wire.Action{Kind: wire.Open, Text: e.Link})
	for err == nil && r.Frame.Playback.Working != "" {
		r, err = w.tick(wire.Action{Kind: wire.Refresh})
	}
	if err != nil {
		t.Fatalf("%s: %v", e.Name, err)
	}
	if got, want := r.Frame.Playback.Hash, link.Digest(native); got != want {
		t.Errorf("%s: the shipped binary reaches the digest %s, and the native one %s: %v", e.Name, got, want, r.Lines)
	}
}

func TestShippedBinaryMatchesNative(t *testing.T) { forEachToolchain(t, matchesNative) }

func matchesNative(t *testing.T, goVersion, dir string) {
	// TestModelVersion makes sure that the ledger has every golden hash.
	t.Run("golden", func(t *testing.T) {
		t.Parallel()
		entries, err := ledger.Read("../testdata/models/" + version.Model + ".txt")
		if err != nil || len(entries) == 0 {
			t.Fatalf("no recorded runs: %v", err)
		}
		w := startWorker(t, dir)
		for _, e := range entries {
			w.check(t, e)
		}
	})
	if goVersion != goversion.Lang(build.Tested[0]) {
		return // Random runs take a while, so only one version of Go gets them.
	}
	t.Run("swarm", func(t *testing.T) {
		t.Parallel()
		w, options := startWorker(t, dir), swarm.Default()
		options.For = 10 * sim.Second
		first, err := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
		if err != nil {
			t.Fatalf("SEED: %v", err)
		}
		for seed := first; seed < first+tier.Choose[uint64](3, 20); seed++ {
			c := swarm.Generate(seed, options)
			// The swarm also writes values that are too long for a link, or for the page's console.
			tape := slices.DeleteFunc(c.Tape(), func(c world.Timed) bool {
				return len(c.Command.String()) > script.LineBytesMax
			})
			native, err := world.New(c.Config, tape)
			if err != nil {
				t.Fatal(err)
			}
			native.Advance(c.End, 1<<40)
			e, err := ledger.Record(fmt.Sprint("swarm seed ", seed), native)
			if err != nil {
				t.Fatal(err)
			}
			w.check(t, e)
		}
	})
}
