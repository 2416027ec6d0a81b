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
