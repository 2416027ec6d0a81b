package animation

import (
	"bytes"
	"image"
	"image/draw"
	"image/gif"
	"testing"
	"time"
)

func TestTheChangesAddUpToEachFrame(t *testing.T) {
	bounds := image.Rect(0, 0, 20, 10)
	e := New([][3]uint8{{0, 0, 0}, {255, 255, 255}})
	var frames []*image.RGBA
	for _, x := range []int{0, 7, 7, 18} {
		frame := image.NewRGBA(bounds)
		draw.Draw(frame, bounds, image.White, image.Point{}, draw.Src)
		draw.Draw(frame, image.Rect(x, 3, x+2, 5), image.Black, image.Point{}, draw.Src)
		frames = append(frames, frame)
		e.Add(frame, time.Second)
	}
	data, err := e.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	file, err := gif.DecodeAll(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}

	screen := image.NewRGBA(bounds)
	for n, want := range frames {
		draw.Draw(screen, bounds, file.Image[n], image.Point{}, draw.Over)
		if !bytes.Equal(screen.Pix, want.Pix) || file.Delay[n] != 100 {
			t.Errorf("frame %d differs, or has a delay of %d", n, file.Delay[n])
		}
	}
}
