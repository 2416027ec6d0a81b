package patch

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
)

// TestIDsOfInstancesAreApart renders the same nodes for three instances: ids and references to them begin with the
// instance's name, and nothing else differs.
func TestIDsOfInstancesAreApart(t *testing.T) {
	nodes := []h.Node{h.El("label", h.Attr("for", "key-rev"), "Read at"),
		h.El("div", h.Attr("id", "panel"), h.Attr("aria-labelledby", "tab-log"), h.Attr("aria-controls", "flight"),
			h.Attr("name", "far"), h.El("input", h.Attr("id", "key-rev"), h.Attr("value", "panel")))}
	render := func(o options.Options) string {
		var b []byte
		for i := range nodes {
			b = nodes[i].HTML(b, &o)
		}
		return string(b)
	}
	alone := render(options.Options{})
	if strings.Contains(alone, `"-`) || !strings.Contains(alone, `id="panel"`) {
		t.Errorf("the only page: %s", alone)
	}
	want := strings.NewReplacer(`for="`, `for="left-`, `id="`, `id="left-`, `aria-labelledby="`, `aria-labelledby="left-`,
		`aria-controls="`, `aria-controls="left-`).Replace(alone)
	if got := render(options.Options{Name: "left"}); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// TestAPenWritesTheInstancesIDs patches an id and a reference: both are the instance's.
func TestAPenWritesTheInstancesIDs(t *testing.T) {
	p := Diff{page: &options.Options{Name: "left"}}
	old := p.children(1, nil,
		[]h.Node{h.El("i", h.Attr("id", "a"), h.Attr("aria-controls", "b"), h.Attr("title", "c"))}, false)
	p.out = nil
	p.children(1, old, []h.Node{h.El("i", h.Attr("id", "d"), h.Attr("aria-controls", "e"), h.Attr("title", "f"))}, false)
	for _, want := range []string{"id\x00left-d\x00", "aria-controls\x00left-e\x00", "title\x00f\x00"} {
		if !strings.Contains(string(p.out), want) {
			t.Errorf("%q is not in %q", want, p.out)
		}
	}
}
