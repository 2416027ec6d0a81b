package story

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestAnErrorIsQuotedOnce(t *testing.T) {
	const output = "error: failed to create configmap"
	f := &wire.Frame{}
	f.Story.Verdict.Findings = []wire.Finding{{Text: "kubectl create failed", Detail: output, Tone: wire.Bad}}
	caption := picture.Caption{Text: "kubectl reported an error.", Next: output, Bad: true}

	page := h.HTML([]h.Node{verdict(f, caption)})
	if strings.Count(page, output) != 1 {
		t.Errorf("the verdict is %s", page)
	}
}

func TestARepairFollowsWhatItRepairs(t *testing.T) {
	const repair = "To repair it: Restart n1."
	degraded := wire.Finding{Text: "Writes stopped for 1.3 s."}
	down := wire.Finding{Text: "The cluster cannot write.", Tone: wire.Bad}
	pending := picture.Caption{Text: "1 alert is pending."}
	firing := picture.Caption{Text: "1 alert is firing.", Bad: true}

	for name, c := range map[string]struct {
		headline wire.Finding
		caption  picture.Caption
		want     string // the repair's paragraph
	}{
		"no caption":                  {degraded, picture.Caption{}, repair},
		"a caption that gives way":    {down, pending, repair},
		"a caption that says as much": {down, picture.Caption{Text: down.Text, Bad: true}, repair},
		"other news":                  {degraded, pending, ""},
		"other bad news":              {degraded, firing, ""},
		"other bad news in an outage": {down, firing, down.Text + " " + repair},
	} {
		f := &wire.Frame{}
		f.Story.Verdict = wire.Result{Headline: c.headline, Repair: repair}
		_, rest, _ := strings.Cut(h.HTML([]h.Node{verdict(f, c.caption)}), `repair">`)
		if got, _, _ := strings.Cut(rest, "<"); got != c.want {
			t.Errorf("%s: the repair is %q, want %q", name, got, c.want)
		}
	}
}
