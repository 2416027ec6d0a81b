package still_test

import (
	"bytes"
	"image/png"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/still"
)

func TestPicturesSayThatARunDiffers(t *testing.T) {
	const run = "&members=3&clients=2&preset=article&seed=7&a=1200000+put+/pods/pod1+data1;2000000+crash+n1&t=2500000"
	size, budget := scene.Size{W: 1200, H: 630}, still.Budget{Turns: 50_000, Bytes: 1 << 40}
	var plain []byte
	for _, c := range []struct{ fragment, want string }{
		{"#v=1&m=" + version.Model + run, ""},
		{"#v=1&m=0.1" + run + "&h=c33aee68", ""},
		{"#v=1&m=0.0" + run + "&h=c33aee68", ""},
		{"#v=1&m=0.1" + run + "&h=00000001", "This run differs"},
		{"#v=1&m=0.0" + run, "This run may differ"},
		{"#v=1&m=0.0" + run + "0000&h=00000001", "This run may differ"}, // The digest is beyond the budget.
	} {
		r, err := link.Decode(c.fragment, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, at := range []sim.Time{sim.Second, 2500 * sim.Millisecond, 3 * sim.Second} {
			svg, err := still.SVG(r, at, size, budget)
			if err != nil || strings.Contains(svg, ">This run") != (c.want != "") || !strings.Contains(svg, ">"+c.want) {
				t.Errorf("%s at %v: want the warning %q: %v", c.fragment, at, c.want, err)
			}
		}
		data, err := still.PNG(r, sim.Second, size, 1200, budget)
		if err != nil {
			t.Fatal(err)
		}
		if plain == nil {
			plain = data
		}
		got, err := png.DecodeConfig(bytes.NewReader(data))
		if err != nil || got.Height != 630 || bytes.Equal(data, plain) != (c.want == "") {
			t.Errorf("%s: the PNG is %d high, and unmarked: %v (%v)", c.fragment, got.Height, bytes.Equal(data, plain), err)
		}
	}
}
