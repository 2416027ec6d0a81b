package stage

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/fixture"
	"github.com/etcdscope/etcdscope/web/scene"
)

func TestOneMemberIsInTheTabOrder(t *testing.T) {
	f := fixture.Three()
	l := scene.ArrangeFrame(f, scene.Size{W: 800, H: 500})
	for focus, want := range map[string]string{"": "n1", "n9": "n1", "n2": "n2", "c1": "c1"} {
		in := ""
		for _, n := range Machines(f, l, focus) {
			for _, a := range n.Attrs {
				if a.Name == "tabindex" && a.Value == "0" {
					in += n.Key
				}
			}
		}
		if in != want {
			t.Errorf("with the focus on %q, %q is in the tab order, want %q", focus, in, want)
		}
	}
}
