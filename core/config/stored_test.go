package config

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

func pairsOf(text string) (pairs []Pair) {
	for word := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(word, "=")
		pairs = append(pairs, Pair{key, value})
	}
	return pairs
}

// Scripts are stored with this text, so it has to change whenever a default does.
func TestCurrentDefaultsAreTheDefaults(t *testing.T) {
	if c, err := ParseStored(pairsOf(string(script.CurrentDefaults))); err != nil || c != Default() {
		t.Errorf("%s gives %v (%v), want %v", script.CurrentDefaults, c.Pairs(), err, Default().Pairs())
	}
}

func TestOnlyTheIdealPresetsHealAtOnce(t *testing.T) {
	for settings, want := range map[string]bool{
		"": true, "preset=wan": true, "hosts=kubeadm": true, "tcp-backoff=false": false,
		"preset=article": false, "preset=raft": false, "tcp-backoff=true preset=article": true,
	} {
		if c, err := Parse(pairsOf(settings)); err != nil || c.TCPBackoff != want {
			t.Errorf("%q: tcp-backoff is %v (%v)", settings, c.TCPBackoff, err)
		}
	}
}

func TestAStoredRunKeepsItsSettings(t *testing.T) {
	for stored, meant := range map[string]string{
		"members=5":              "members=5 preset=article version=3.6",
		"preset=etcd":            "version=3.6 tcp-backoff=false",
		"sites=east:2,west:1":    "sites=east:2,west:1 version=3.6 tcp-backoff=false",
		"preset=wan version=3.7": "preset=wan tcp-backoff=false",
	} {
		want, err := Parse(pairsOf(meant))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := ParseStored(pairsOf(stored)); err != nil || got != want {
			t.Errorf("%q opens as %v (%v), want %v", stored, got.Pairs(), err, want.Pairs())
		}
	}
	for _, preset := range Presets {
		want := Default().WithPreset(preset.Name)
		if got, err := ParseStored(want.Pairs()); err != nil || got != want {
			t.Errorf("%v opens as %v (%v)", want.Pairs(), got.Pairs(), err)
		}
	}
}
