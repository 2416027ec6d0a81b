package exportframes

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	colorsMost = 255 // A GIF has 256, and one is transparent.
	shades     = 4   // the steps from one color to another
)

// Palette returns the red, green and blue of a GIF's colors. They are the light theme's, so that flat areas are exact
// and compress well, and their blends with the background and the ink, so that edges and letters are smooth.
func Palette() (palette [][3]uint8) {
	named := map[string][3]uint8{}
	for _, v := range scene.Palette {
		named[v.Name] = rgb(v.Light)
	}
	for _, other := range []string{"--bg", "--ink"} {
		for share := range shades {
			for _, v := range scene.Palette {
				color := blend(named[v.Name], named[other], share)
				if len(palette) < colorsMost && !slices.Contains(palette, color) {
					palette = append(palette, color)
				}
			}
		}
	}
	return palette
}

// rgb reads #rgb or #rrggbb.
func rgb(hex string) (color [3]uint8) {
	digits := len(hex) / len(color)
	for i := range color {
		channel := strings.Repeat(hex[1+i*digits:][:digits], 2/digits)
		value, _ := strconv.ParseUint(channel, 16, 8) // The colors are constants.
		color[i] = uint8(value)
	}
	return color
}

func blend(from, to [3]uint8, share int) (color [3]uint8) {
	for i := range color {
		color[i] = uint8((int(from[i])*(shades-share) + int(to[i])*share) / shades)
	}
	return color
}

// SVG returns a picture as a file that follows the reader's theme. A script's output can have control characters,
// which XML forbids.
func SVG(p scene.Picture) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' && r != '\n' && r != '\t' || r == 0xFFFE || r == 0xFFFF {
			return '\uFFFD'
		}
		return r
	}, scene.SVG(p.Shapes, p.Size, p.Title))
}

// LightSVG is SVG with the light theme only, for pixels and paper.
func LightSVG(p scene.Picture) string {
	var style strings.Builder
	for _, v := range scene.Palette {
		style.WriteString(v.Name + ":" + v.Light + ";")
	}
	return `<svg style="` + style.String() + `"` + strings.TrimPrefix(SVG(p), "<svg")
}
