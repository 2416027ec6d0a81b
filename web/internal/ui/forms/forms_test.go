package forms

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/fixture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestLoadSheet: an API server's compactor can be started, and stopped where it runs. It is no load of writes.
func TestLoadSheet(t *testing.T) {
	f := fixture.Three()
	if got := h.HTML(Load(f)); !strings.Contains(got, `data-a="do compactor start"`) {
		t.Errorf("nobody can start a compactor: %s", got)
	}
	f.Loads = []wire.Load{{Client: "c2", Compacts: true, Text: "every 5 min"}}
	got := h.HTML(Load(f))
	for _, want := range []string{`data-a="do compactor stop --client c2"`, `data-a="do load off" aria-pressed="true"`} {
		if !strings.Contains(got, want) || strings.Contains(got, "compactor start") {
			t.Errorf("want %s in\n%s", want, got)
		}
	}
}

func TestRequestFormsEscapeTheKey(t *testing.T) {
	f := fixture.Three()
	f.Grants = []string{"694d"}
	for _, verb := range []string{"put", "get", "del", "watch"} {
		form := h.HTML(Request(f, Operation{Verb: verb, Key: "<k>"}))
		if !strings.Contains(form, "&lt;k&gt;") || strings.Contains(form, `id="op-lease"`) != (verb == "put") {
			t.Errorf("%s: %s", verb, form)
		}
	}
}

func TestMembersOffersWhatCanBeAdded(t *testing.T) {
	f := fixture.Three()
	f.Servers = make([]wire.Server, 3)
	f.Members = append(f.Members, wire.Member{Name: "n4", Role: wire.RoleDown, Standing: wire.Awaited},
		wire.Member{Name: "n5", Role: wire.RoleDown, Standing: wire.Removed})
	if form := h.HTML(Members(f)); !strings.Contains(form, "do member add n6 --learner") ||
		!strings.Contains(form, "Start n4") || strings.Contains(form, "apiserver add") {
		t.Errorf("with n4 awaited and three API servers: %s", form)
	}
	f.Members[3].Standing = wire.StandsBy
	if form := h.HTML(Members(f)); !strings.Contains(form, "do member add n4 --learner") ||
		strings.Contains(form, "Start n") {
		t.Errorf("with n4 standing by: %s", form)
	}
}
