package newrun

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

// TestEverySettingCanBeChosen holds the form for a new run to the table of settings: a new one needs a place there.
func TestEverySettingCanBeChosen(t *testing.T) {
	asked := map[string]bool{"members": true, "clients": true, "preset": true, "seed": true, "off": true,
		"snapshot-count": true, "catch-up": true} // by fields of their own
	for _, a := range advanced {
		asked[a.key] = true
	}
	for _, s := range script.Settings() {
		if !asked[s.Key] {
			t.Errorf("the form does not ask for %s", s.Key)
		}
	}
}

func TestConfig(t *testing.T) {
	got := Config([]string{"members=5"}, []string{"pre-vote", "check-quorum"}, true)
	if want := "members=5 off=pre-vote,check-quorum snapshot-count=20 catch-up=5"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
