package registry_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture/picturetest"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
)

// figureOptions are those that change a view's layout.
var figureOptions = map[string][]string{"cluster": {"network", "log acks applied"}, "keys": {"file"},
	"watches": {"events"}, "raft": {"network", "log", "brief"}, "certificates": {"map", "checks"},
	"disk": {"trend members prefixes"}, "latency": {"summary"}, "kubernetes": {"steps"}}

// checkFigures draws a state as a figure, from a phone's width to a wide column's.
func checkFigures(t *testing.T, u *user, view string) {
	t.Helper()
	for _, options := range append(slices.Clone(figureOptions[view]), "") {
		layouts := []any{fmt.Sprintf("figure %q", options)}
		for _, width := range []float64{330, 360, 610, 760} {
			m, err := registry.Decode(u.frame)
			if err != nil {
				t.Fatal(err)
			}
			c := picture.NewFigure(u.frame, scene.Size{W: width}, nil,
				picture.Figure{Options: strings.Fields(options), Draggable: true})
			m.Draw(c)
			layouts = append(layouts, picturetest.Layout(&c.Picture))
			c.Shapes = slices.DeleteFunc(c.Shapes, func(s scene.Shape) bool { return len(s.Body) == 0 })
			c.Controls, c.Spots = make([]action.Control, 1), nil // A figure has its own.
			checkLegible(t, &c.Picture, scene.Size{W: width})
		}
		golden.Record(t, layouts...)
	}
}
