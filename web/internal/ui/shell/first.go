// Package shell puts the features of the simulator page together. It runs the loop with the engine, decides what is
// painted when, and passes each action to the feature that carries it out.
package shell

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/internal/ui/story"
	"github.com/etcdscope/etcdscope/web/internal/ui/timeline"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Part is the contents of an element of index.html.
type Part struct {
	ID    string
	Nodes []h.Node
}

// First returns the parts of the page before the engine has loaded, except for the picture.
func First(f *wire.Frame) []Part {
	var controls []action.Control
	if f.Model != nil {
		if m, err := registry.Decode(f); err == nil {
			controls = registry.Draw(m, f, scene.Size{W: 1440, H: 600}, nil).Controls
		}
	}
	tabs := header.NewTabs()
	return []Part{{"bar", header.Bar(f, f)}, {"tabs", tabs.List()},
		{"more-views", tabs.Overflow()},
		{"health", header.Health(f)}, {"toggles", append(tabs.Toggles(), header.RunControls(f))},
		{"summary", h.List(f.Summary)},
		{"story", story.Of(f, picture.Caption{})},
		{"story-foot", story.Foot(f, true, true)},
		{"tools", story.Controls(controls)},
		{"playback", timeline.Playback(&f.Playback)}, {"pace", timeline.Pace(f)}}
}
