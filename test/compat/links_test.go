package compat_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// opened is what the page gets when it opens a link.
type opened struct {
	frame   *wire.Frame
	kept    *wire.Kept
	console string
}

func openLink(t *testing.T, fragment string) opened {
	t.Helper()
	return openWith(t, wire.Action{Kind: wire.Open, Text: fragment, N: 1})
}

// openWith gives a new engine an action, and ticks until the run is ready to be seen.
func openWith(t *testing.T, action wire.Action) opened {
	t.Helper()
	var o opened
	e, actions := engine.New(panels.Views()), []wire.Action{action}
	for range 100_000 {
		r, _ := e.Tick(wire.Tick{Version: wire.Version, Full: true, Actions: actions})
		for _, line := range r.Lines {
			o.console += line.Text + "\n"
		}
		actions = nil
		catchingUp := action.Kind == wire.Follow && r.Frame.Playback.Playing
		if r.Frame.Playback.Working == "" && !catchingUp {
			o.frame, o.kept = r.Frame, r.Kept
			return o
		}
	}
	t.Fatalf("%v %.80s does not finish opening", action.Kind, action.Text)
	return o
}

func TestLinksOpenWithAllTheirCommands(t *testing.T) {
	for _, dir := range []string{oldest, baseline, second, third, fourth, released} {
		for _, l := range readLinks(t, dir) {
			o := openLink(t, l.fragment)
			if o.kept == nil || o.kept.Commands != l.commands {
				t.Errorf("%s%s has %d commands and opens as %+v\n%s", dir, l.name, l.commands, o.kept, o.console)
				continue
			}
			run, err := link.Decode(l.fragment, nil)
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range run.Tape {
				_, refused := c.Command.(script.Refused)
				if refused && dir != third { // Its runs include commands that etcdctl is meant to refuse.
					t.Errorf("%s%s: etcdctl now refuses %s", dir, l.name, c.Command)
				}
			}
			exact := o.frame.Run.Replay == wire.ReplayExact
			flagged := strings.Contains(o.frame.Run.Warning, "model has changed")
			isLater := slices.Contains(laterBaselines, dir) || dir == released
			isKept := isLater && !isCorrected(l.name) || dir == baseline && mustReplay(l.name)
			if exact == flagged || !exact && isKept {
				t.Errorf("%s%s replays %q with the warning %q", dir, l.name, o.frame.Run.Replay, o.frame.Run.Warning)
			}
			// These two pick messages by number.
			missing := dir == oldest && (l.name == "single-messages" || l.name == "two-snapshots")
			if strings.Contains(o.console, "names a message that no longer exists") != missing {
				t.Errorf("%s%s: the console says %q", dir, l.name, o.console)
			}
		}
	}
}

// commands.txt has each command of the oldest version twice: as a script could spell it, and as a link stored it.
func TestStoredCommandsStillParse(t *testing.T) {
	for _, line := range readLines(t, oldest+"commands.txt") {
		_, stored, _ := strings.Cut(line, "\t")
		c, err := script.ParseStored(stored)
		if _, refused := c.(script.Refused); err != nil || refused {
			t.Errorf("%s is read as %v: %v", stored, c, err)
		}
	}
}

func TestStoredCommandsKeepTheirMeaning(t *testing.T) {
	for stored, today := range map[string]string{
		`put a "-1"`:                `put a -- -1`,
		`put "-k" "-v" --prev-kv`:   `put --prev-kv -- -k -v`,
		`put a "line\none"`:         `put a $'line\none'`,
		`put a $HOME`:               `put a '$HOME'`,
		`txn --client c2`:           `txn then --client c2`,
		`txn then 'put a "x\ny"'`:   `txn then "put a \$'x\\ny'"`,
		`txn then 'put a "-x"'`:     `txn then 'put a -- -x'`,
		`get a "--prefix"`:          `get a --prefix`, // valid for etcdctl, so that reading wins
		`etcdctl put a "--no-such"`: `etcdctl put a --no-such`,
	} {
		got, err := script.ParseStored(stored)
		if err != nil {
			t.Fatal(err)
		}
		if want, err := script.Parse(today); err != nil || got.String() != want.String() {
			t.Errorf("%s is read as %v, want %v (%v)", stored, got, want, err)
		}
	}
}

// An embed names a scenario of the gallery, which is made from the scripts.
func TestScenariosKeepTheirNames(t *testing.T) {
	names := linesOf(t, "scenario-names.txt", baseline, second, third, fourth)
	for _, name := range names {
		if _, err := os.Stat("../scripts/" + name + ".etcd"); err != nil {
			t.Errorf("embeds with scenario=%q would break: %v", name, err)
		}
	}
}
