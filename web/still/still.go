// Package still draws a run that a link holds at one moment, or at several, as a file of its own: for previews of
// shared runs, for documents, for prints. The page draws with the same code, so a still shows what the page would.
//
// A link comes from strangers, and a short one can ask for years of work. So the run is replayed within a Budget, and
// ends with ErrBudget when that is used up.
package still

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"runtime/metrics"
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/raster"
	"github.com/etcdscope/etcdscope/web/scene"
)

// ErrBudget is an error of SVG, PNG and Strip, beside those of core/config and core/world for a run that cannot be.
var ErrBudget = errors.New("still: the run is too long to be drawn here")

// Budget is what a replay may cost.
type Budget struct {
	Turns int    // of the simulator
	Bytes uint64 // that the program may have on its heap meanwhile
}

// slice is how many turns pass between two looks at the memory. One can write 2 MB.
const slice = 2_000

// Views returns the IDs of the views that a link's panel can name.
func Views() (ids []string) {
	for i := range registry.All {
		ids = append(ids, registry.All[i].ID)
	}
	return ids
}

// Link returns the link to a run and a view of it.
func Link(cfg config.Config, tape []world.Timed, view string) link.Run {
	l := player.LinkOf(cfg, tape)
	l.UI.Panel = view
	return l
}

// advance lets a run go on up to a moment, and takes the turns from the budget.
func (b *Budget) advance(r *run.Run, at sim.Time) error {
	for !r.Advance(at, min(slice, b.Turns)) && r.World().Broken() == nil {
		if b.Turns -= slice; b.Turns <= 0 || heap() > b.Bytes {
			return fmt.Errorf("%w: it would have to be replayed up to %s, and got to %s", ErrBudget, text.Clock(at),
				text.Clock(r.World().Now()))
		}
	}
	return nil
}

// heap is how many bytes live objects and garbage take.
func heap() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// SVG draws a run at a moment, for a canvas of a size in CSS pixels. It shows the view that the link names.
func SVG(r link.Run, at sim.Time, size scene.Size, b Budget) (string, error) {
	list, err := pictures(r, []sim.Time{at}, size, b)
	if err != nil {
		return "", err
	}
	return scene.SVG(list[0].Shapes, list[0].Size, "etcdscope at "+list[0].Caption+": "+list[0].Title), nil
}

// PNG draws a run at a moment, for a canvas of a size in CSS pixels, as a picture that is so many pixels wide.
func PNG(r link.Run, at sim.Time, size scene.Size, width int, b Budget) ([]byte, error) {
	list, err := pictures(r, []sim.Time{at}, size, b)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = raster.PNG(&out, list[0].Shapes, list[0].Size, width)
	return out.Bytes(), err
}

// Strip draws a run at several moments, from the earliest to the latest, as one picture. Each part is for a canvas of a
// size in CSS pixels.
func Strip(r link.Run, at []sim.Time, size scene.Size, b Budget) (string, error) {
	list, err := pictures(r, slices.Sorted(slices.Values(at)), size, b)
	if err != nil {
		return "", err
	}
	return scene.Strip(list, fmt.Sprintf("etcdscope: %d moments of a run", len(list))), nil
}

// pictures replays a run and draws it at moments that come one after the other. If the run does not replay
// as it was recorded, each picture says so.
func pictures(r link.Run, at []sim.Time, size scene.Size, b Budget) ([]scene.Picture, error) {
	p := player.New()
	if err := p.BeginLink(r); err != nil {
		return nil, err
	}
	replayed := p.Run
	var list []scene.Picture
	differs, compared := r.OtherModel(), r.Hash == ""
	for _, t := range at {
		if !compared && t >= r.At {
			if err := b.advance(replayed, r.At); err != nil {
				return nil, err
			}
			differs, compared = r.Differs(replayed.World().Hash()), true
		}
		if err := b.advance(replayed, t); err != nil {
			return nil, err
		}
		_ = p.Show(cmp.Or(registry.Find(r.UI.Panel), &registry.All[0]), nil) // It has no options to reject.
		c := p.Draw(picture.Room{Size: size}, nil)
		list = append(list, scene.Picture{Shapes: c.Shapes, Size: c.Size, Caption: text.Clock(replayed.World().Now()),
			Title: c.Text})
	}
	// The digest may be of a later moment than the pictures. If that is beyond the budget, the model version decides.
	if !compared {
		if b.advance(replayed, r.At) != nil {
			r.Hash = ""
		}
		differs = r.Differs(replayed.World().Hash())
	}
	for i := 0; differs && i < len(list); i++ {
		p := &list[i]
		p.Shapes, p.Size = scene.Warned(p.Shapes, p.Size, r.Warning())
		p.Title += " " + r.Warning()
	}
	return list, nil
}
