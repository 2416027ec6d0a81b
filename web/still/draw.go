package still

import (
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
)

// Views returns the IDs of the views that a link's panel can name.
func Views() (ids []string) {
	for i := range registry.All {
		ids = append(ids, registry.All[i].ID)
	}
	return ids
}

// draw draws a view of the moment that a run shows; the first view if there is none with the ID. A file cannot scroll,
// so a view that needs more height gets a larger canvas of the same proportions.
func draw(r *run.Run, id string, size scene.Size) scene.Picture {
	v := registry.Find(id)
	if v == nil {
		v = &registry.All[0]
	}
	f, m := view.Project(r, view.Lens{}), v.New()
	f.Playback.Now = int64(r.World().Now())
	m.Project(r, view.Lens{})
	p := registry.Draw(m, f, size, nil)
	for tries := 0; tries < 8 && p.Size.H*p.Scale > size.H+0.5; tries++ {
		size = scene.Size{W: size.W * 1.15, H: size.H * 1.15}
		p = registry.Draw(m, f, size, nil)
	}
	return scene.Picture{Shapes: p.Shapes, Size: p.Size, Caption: text.Clock(r.World().Now()), Title: p.Text}
}
