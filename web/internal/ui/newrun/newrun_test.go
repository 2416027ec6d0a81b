package newrun

import (
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/ops/etcdconf"
)

// TestEverySettingCanBeChosen holds the form for a new run to the table of settings: a new one needs a place there.
func TestEverySettingCanBeChosen(t *testing.T) {
	asked := map[string]bool{"members": true, "clients": true, "preset": true, "seed": true, "off": true,
		"snapshot-count": true, "catch-up": true, "version": true} // by fields of their own
	for _, a := range advanced {
		asked[a.key] = true
	}
	for _, s := range script.Settings() {
		pasted := Import("etcd --pre-vote --" + s.Key + "=x")
		imported := !slices.ContainsFunc(pasted.Ignored, func(i etcdconf.Ignored) bool {
			return i.Flag == s.Key && i.Reason.String() == "it is not simulated"
		})
		if !asked[s.Key] && !imported {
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

func TestImportChoosesAVersion(t *testing.T) {
	const old = "etcd --experimental-corrupt-check-time=1m"
	for text, want := range map[string]string{
		"etcd --name cp-1": "3.7", old: "3.6", "docker run etcd:v3.5.9 etcd --name cp-1": "3.6",
	} {
		if got := Import(text).Version.String(); got != want {
			t.Errorf("%s selects %s, want %s", text, got, want)
		}
	}
	if i := Import(old); i.Check("version=3.6") != nil || i.Check("version=3.7") == nil {
		t.Error("only etcd 3.7 should reject an experimental flag")
	}
}
