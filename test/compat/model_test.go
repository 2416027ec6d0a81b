package compat_test

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
	"github.com/etcdscope/etcdscope/test/compat/internal/ledger"
)

var record = flag.Bool("record", false, "append new golden runs to the ledger of the current model")

// firstModel needs no changelog line, because it corrected nothing.
const firstModel = "0.1"

// modelState is everything that the model version rule looks at.
type modelState struct {
	model     string
	changelog string
	golden    map[string]ledger.Hashes // by script name; core/world's tests compare them with the simulator
	recorded  []ledger.Entry           // the ledger of model
}

// violations returns the ways in which the model version rule is broken. Recording more runs does not repair them.
func (s modelState) violations() []string {
	var found []string
	if s.model != firstModel && !explainsModel(s.changelog, s.model) {
		found = append(found, fmt.Sprintf(`CHANGELOG.md needs an item "- Model %s: …" of at least %d words that names the `+
			"real behavior that was corrected and whose it is: %s", s.model, correctionWords, realSystems))
	}
	if s.model == firstModel && len(s.recorded) == 0 {
		found = append(found, "the ledger of model "+firstModel+" is missing: restore it from git")
	}
	for _, e := range s.recorded {
		// If the golden hash has moved, either the script was edited or removed, which is allowed, or the model has
		// changed. Replaying the recorded run to its end tells which.
		if changed, err := e.Changed(s.golden[e.Name] != e.Hashes); err != nil {
			found = append(found, fmt.Sprintf("the recorded run of %s no longer opens: %v", e.Name, err))
		} else if changed {
			found = append(found, fmt.Sprintf("the run of %s has changed within model %s. A new feature must not change a "+
				"run that does not use it. If this corrects the model, raise version.Model: see CONTRIBUTING.md",
				e.Name, s.model))
		}
	}
	return found
}

// unrecorded returns the scripts whose golden run is not in the ledger yet.
func (s modelState) unrecorded() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.golden)), func(name string) bool {
		return slices.ContainsFunc(s.recorded, func(e ledger.Entry) bool {
			return e.Name == name && e.Hashes == s.golden[name]
		})
	})
}

const correctionWords = 8

var realSystems = regexp.MustCompile(`\b(etcd|etcdctl|etcdutl|Raft|Kubernetes|kubectl|gRPC|TCP|Linux)\b`)

// explainsModel reports whether the changelog has an item for a model that names the behavior of a real system.
func explainsModel(changelog, model string) bool {
	item := regexp.MustCompile(`(?m)^- Model ` + regexp.QuoteMeta(model) + `:(.*(?:\n +\S.*)*)`)
	m := item.FindStringSubmatch(changelog)
	return m != nil && len(strings.Fields(m[1])) >= correctionWords && realSystems.MatchString(m[1])
}

func ledgerPath(model string) string { return filepath.Join("testdata", "models", model+".txt") }

func currentModelState(t *testing.T) modelState {
	t.Helper()
	s := modelState{model: version.Model, changelog: read(t, "../../CHANGELOG.md"), golden: map[string]ledger.Hashes{}}
	for line := range strings.Lines(read(t, "../../core/world/testdata/hashes.txt")) {
		f := strings.Fields(line) // journal HASH state HASH NAME
		s.golden[f[4]] = ledger.Hashes{Journal: f[1], State: f[3]}
	}
	var err error
	s.recorded, err = ledger.Read(ledgerPath(s.model))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	return s
}

func TestModelVersion(t *testing.T) {
	s := currentModelState(t)
	if found := s.violations(); len(found) > 0 {
		t.Fatal(strings.Join(found, "\n"))
	}
	for _, name := range s.unrecorded() {
		if *record {
			ledgerAppend(t, name)
		} else {
			t.Errorf("the run of %s is new; add it with: go test ./test/compat -run 'TestModelVersion$' -record", name)
		}
	}
}

// ledgerAppend records the run of a script. Nothing ever rewrites a line of a ledger.
func ledgerAppend(t *testing.T, name string) {
	t.Helper()
	statements, err := script.ParseScript(read(t, filepath.Join("..", "scripts", name)))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Begin(statements, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	entry, err := ledger.Record(name, r.Run().World)
	if err != nil {
		t.Fatal(err)
	}
	f, err := os.OpenFile(ledgerPath(version.Model), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	_, err = fmt.Fprintln(f, entry)
	if err := errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestModelVersionRule(t *testing.T) {
	const name, fragment = "write.etcd", "#v=1&members=1&a=2000000+put+color+red&t=2100000"
	w, err := ledger.Replay(fragment)
	if err != nil {
		t.Fatal(err)
	}
	today, other := ledger.HashesOf(w), ledger.Hashes{Journal: "1", State: "2"}
	golden := func(h ledger.Hashes) map[string]ledger.Hashes { return map[string]ledger.Hashes{name: h} }
	trail, err := ledger.Trail(fragment)
	if err != nil {
		t.Fatal(err)
	}
	recorded := func(h ledger.Hashes) []ledger.Entry {
		return []ledger.Entry{{Name: name, Hashes: h, Trail: trail, Link: fragment}}
	}
	otherTrail := []ledger.Entry{{Name: name, Hashes: today, Trail: "3", Link: fragment}}
	const explained = "## 1.0\n\n- Model 0.2: a new leader extends all leases by\n  one election timeout, as in etcd.\n"
	for _, c := range []struct {
		name  string
		state modelState
		want  string // in the violations; empty: there are none
	}{
		{"nothing changed", modelState{firstModel, "", golden(today), recorded(today)}, ""},
		{"script edited", modelState{firstModel, "", golden(other), recorded(today)}, ""},
		{"run changed and rehashed", modelState{firstModel, "", golden(today), recorded(other)}, "has changed within"},
		{"run changed and script removed", modelState{firstModel, "", nil, recorded(other)}, "has changed within"},
		{"run changed only on the way", modelState{firstModel, "", golden(today), otherTrail}, "has changed within"},
		{"ledger deleted", modelState{firstModel, "", golden(today), nil}, "is missing"},
		{"new model, no changelog item", modelState{"0.3", explained, golden(today), nil}, "CHANGELOG.md needs"},
		{"new model, short item", modelState{"0.2", "- Model 0.2: like etcd\n", golden(today), nil}, "CHANGELOG.md needs"},
		{"new model, no real behavior", modelState{"0.2", "- Model 0.2: some of the hashes have changed after a cleanup\n",
			golden(today), nil}, "CHANGELOG.md needs"},
		{"new model, explained", modelState{"0.2", explained, golden(today), nil}, ""},
	} {
		got := strings.Join(c.state.violations(), "\n")
		if (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: violations are %q, want %q", c.name, got, c.want)
		}
	}
}
