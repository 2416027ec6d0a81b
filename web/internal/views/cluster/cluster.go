// Package cluster is the Cluster view: members, clients and messages, next to the replicated log.
package cluster

import (
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/viewer"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Cluster view.
var View = viewer.View{ID: "cluster", Title: tr.Mark("Cluster"), Tables: []string{"log", "start"},
	New: func() viewer.Model { return &Model{} }}

// Model is what the view shows beyond the frame.
type Model struct{ Commit uint64 }

// Project implements viewer.Model.
func (m *Model) Project(*run.Run, view.Lens) {}

// Draw implements viewer.Model.
func (m *Model) Draw(c *picture.Canvas) {
	c.Network = scene.ArrangeFrame(c.Frame, scene.Size{W: min(c.Size.W, 800), H: c.Size.H})
	c.Shapes = append(c.Shapes, scene.Draw(c.Frame, c.Network)...)
	c.Text = c.Frame.Summary
	c.Controls = []action.Control{
		{Label: tr.T("Write a key"), Action: action.Open{Form: action.Put}, Primary: true},
		{Label: tr.T("Crash leader"), Action: action.Run{Script: "crash leader", Play: true}},
		{Label: tr.T("Partition"), Action: action.Open{Form: action.Partition}},
	}
}
