package raster_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/raster"
	"github.com/etcdscope/etcdscope/web/scene"
)

func written(text string) []scene.Shape {
	return []scene.Shape{{At: scene.Point{X: 5, Y: 24}, Body: []scene.El{{Tag: "text", Text: text}}}}
}

func TestVietnameseLettersAllLookDifferent(t *testing.T) {
	seen := map[string]rune{}
	for _, letter := range " aạảâấầẩẫậăắằẳẵặiỉịoơớờởỡợuưứừửữựỳỹÊẾỆƯỰđ" {
		picture, err := raster.Image(written(string(letter)), scene.Size{W: 30, H: 30}, 60)
		if err != nil {
			t.Fatal(err)
		}
		if other, found := seen[string(picture.Pix)]; found {
			t.Errorf("%q looks like %q", letter, other)
		}
		seen[string(picture.Pix)] = letter
	}
}

func TestMissingNamesOnlyWhatIsLeftOut(t *testing.T) {
	missing, err := raster.Missing(written("Người лидер 领导领 –‖†…‹←↑→↓≠■□▲▸○●★✓✕"))
	if err != nil || string(missing) != "领导" {
		t.Errorf("got %q, %v", string(missing), err)
	}
}
