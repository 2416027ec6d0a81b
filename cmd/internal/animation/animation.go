// Package animation encodes GIFs in which each frame holds only the pixels that have changed.
package animation

import (
	"bytes"
	"image"
	"image/color"
	"image/gif"
	"time"
)

const delayUnit = 10 * time.Millisecond

// Encoder collects frames of one size.
type Encoder struct {
	palette color.Palette // its last color is transparent
	nearest map[color.RGBA]uint8
	shown   []uint8 // the color that each pixel has after the frames so far
	file    gif.GIF
}

// New returns an encoder for up to 255 colors.
func New(colors [][3]uint8) *Encoder {
	e := &Encoder{nearest: map[color.RGBA]uint8{}}
	for _, c := range colors {
		e.palette = append(e.palette, color.RGBA{R: c[0], G: c[1], B: c[2], A: 0xff})
	}
	e.palette = append(e.palette, color.RGBA{})
	return e
}

func (e *Encoder) transparent() uint8 { return uint8(len(e.palette) - 1) }

// Add appends a frame.
func (e *Encoder) Add(picture *image.RGBA, hold time.Duration) {
	size := picture.Rect.Size()
	if e.shown == nil {
		e.shown = bytes.Repeat([]byte{e.transparent()}, size.X*size.Y)
		e.file.Config = image.Config{ColorModel: e.palette, Width: size.X, Height: size.Y}
	}
	next := e.quantize(picture)

	var changed image.Rectangle
	for i := range next {
		if next[i] != e.shown[i] {
			changed = changed.Union(image.Rect(i%size.X, i/size.X, i%size.X+1, i/size.X+1))
		}
	}
	if changed.Empty() {
		changed = image.Rect(0, 0, 1, 1)
	}

	frame := image.NewPaletted(changed, e.palette)
	for y := changed.Min.Y; y < changed.Max.Y; y++ {
		for x := changed.Min.X; x < changed.Max.X; x++ {
			index := next[y*size.X+x]
			if index == e.shown[y*size.X+x] {
				index = e.transparent()
			}
			frame.SetColorIndex(x, y, index)
		}
	}
	e.shown = next
	e.file.Image = append(e.file.Image, frame)
	e.file.Delay = append(e.file.Delay, int(hold/delayUnit))
	e.file.Disposal = append(e.file.Disposal, gif.DisposalNone)
}

func (e *Encoder) quantize(picture *image.RGBA) []uint8 {
	indexes := make([]uint8, len(e.shown))
	var previous color.RGBA
	for i := range indexes {
		pixel := picture.Pix[4*i:]
		c := color.RGBA{R: pixel[0], G: pixel[1], B: pixel[2], A: 0xff}
		if c == previous {
			indexes[i] = indexes[i-1]
			continue
		}
		index, known := e.nearest[c]
		if !known {
			index = uint8(e.palette[:e.transparent()].Index(c))
			e.nearest[c] = index
		}
		indexes[i] = index
		previous = c
	}
	return indexes
}

// Bytes returns the file, which loops forever.
func (e *Encoder) Bytes() ([]byte, error) {
	var out bytes.Buffer
	err := gif.EncodeAll(&out, &e.file)
	return out.Bytes(), err
}
