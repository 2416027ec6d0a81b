// Package poster writes the first picture into the page, so that the cluster is seen before the simulator has arrived.
//
// Nothing in it is drawn by hand: a run is a value, so the engine that will run in the browser says here what its first
// frame is, and the page's own functions write it down. When the simulator is there, the page takes the picture over.
package poster

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/page"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// canvas is a size that a picture is drawn in.
type canvas struct {
	class string
	size  scene.Size
}

// pictures are the sizes of the canvas that the cluster is laid out for, in CSS pixels, by the classes with which the
// style sheet chooses the one that fits best. They are the canvas's own sizes in the windows named; a browser test
// compares them.
var pictures = []canvas{
	{"large", scene.Size{W: 1508, H: 915}},  // 1920 × 1080
	{"desk", scene.Size{W: 1079, H: 749}},   // 1440 × 900
	{"laptop", scene.Size{W: 1005, H: 511}}, // 1366 × 650
	{"low", scene.Size{W: 960, H: 295}},     // 960 × 600
	{"tablet", scene.Size{W: 820, H: 783}},  // 820 × 1100
	{"phone", scene.Size{W: 390, H: 569}},   // 390 × 844
}

// Into fills the first picture into the text of index.html. It fails when an element that it fills is not there or not
// empty.
func Into(index []byte) ([]byte, error) {
	defer tr.Hold(nil)()
	reply, _ := engine.New(panels.Views()).Tick(wire.Tick{Version: wire.Version, Full: true, NoTables: true,
		Page: true})
	parts, err := partsOf(reply.Frame, pictures)
	if err != nil {
		return nil, fmt.Errorf("poster: %w", err)
	}
	return fill(index, parts)
}

// partsOf returns the parts of the page for a frame, with its picture in several sizes.
func partsOf(f *wire.Frame, sizes []canvas) ([]page.Part, error) {
	model, err := registry.Decode(f)
	if err != nil {
		return nil, err
	}
	return append(page.First(panels.Pages(), f), page.Part{ID: "first", HTML: drawn(model, f, sizes)}), nil
}

func fill(index []byte, parts []page.Part) ([]byte, error) {
	for _, p := range parts {
		_, rest, found := bytes.Cut(index, []byte(` id="`+p.ID+`"`))
		_, inside, _ := bytes.Cut(rest, []byte(">"))
		if !found || !bytes.HasPrefix(inside, []byte("</")) {
			return nil, fmt.Errorf("poster: the page has no empty element with the id %s", p.ID)
		}
		at := len(index) - len(inside)
		index = append(append(index[:at:at], p.HTML...), inside...)
	}
	return index, nil
}

// drawn is the picture in all its sizes.
func drawn(model viewdef.Model, f *wire.Frame, sizes []canvas) string {
	var b strings.Builder
	for _, p := range sizes {
		picture := registry.Draw(model, f, p.size, nil)
		fmt.Fprintf(&b, `<svg class="scene %s" viewBox="0 0 %.1f %.1f">`, p.class, picture.Size.W,
			p.size.H/picture.Scale)
		b.WriteString(h.HTML(h.Still(picture.Shapes)) + "</svg>")
	}
	return b.String()
}
