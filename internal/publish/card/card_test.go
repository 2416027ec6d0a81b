package card

import (
	"bytes"
	"image"
	"image/png"
	"math"
	"testing"

	"github.com/etcdscope/etcdscope/internal/publish/thumbnail"
	"github.com/etcdscope/etcdscope/web/scene"
)

// redArea returns the bounds of an image's red pixels.
func redArea(img image.Image) (area image.Rectangle) {
	for y := range img.Bounds().Dy() {
		for x := range img.Bounds().Dx() {
			r, g, b, _ := img.At(x, y).RGBA()
			if r == math.MaxUint16 && g == 0 && b == 0 {
				area = area.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	return area
}

func TestAPictureIsCenteredBelowTheTitle(t *testing.T) {
	for name, size := range map[string]scene.Size{"wide": {W: 900, H: 100}, "tall": {W: 200, H: 500}} {
		rect := thumbnail.Element("rect", "width", size.W, "height", size.H, "fill", "#ff0000")
		card := Card{Title: "Quorum", Picture: scene.Picture{Size: size, Shapes: []scene.Shape{{Body: []scene.El{rect}}}}}
		data, err := card.PNG()
		if err != nil {
			t.Fatal(err)
		}
		img, err := png.Decode(bytes.NewReader(data))
		if err != nil {
			t.Fatal(err)
		}

		room := img.Bounds()
		room.Min.Y = room.Dy() * headHeight / height
		picture := redArea(img)
		before := picture.Min.Sub(room.Min)
		after := room.Max.Sub(picture.Max)
		rounding := image.Rect(-2, -2, 3, 3)
		if picture.Empty() || before.X <= 0 || before.Y <= 0 || !before.Sub(after).In(rounding) {
			t.Errorf("%s: the picture is at %v in %v", name, picture, room)
		}
	}
}
