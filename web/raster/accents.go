package raster

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"unicode"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"github.com/etcdscope/etcdscope/web/scene"
)

// accent builds Vietnamese letters, which the Go fonts lack, from a simpler letter and a mark that the fonts have.
type accent struct {
	letters, bases string // in lowercase, and in the same order
	mark           rune
	scale          float64
	place          placement
}

type placement int

const (
	above placement = iota
	below
	shoulder
)

const (
	vowels    = "aăâeêioôơuưy"
	accentGap = em / 20
)

var accents = []accent{
	{"áắấéếíóốớúứý", vowels, '´', 0.9, above},
	{"àằầèềìòồờùừỳ", vowels, '`', 0.9, above},
	{"ãẵẫẽễĩõỗỡũữỹ", vowels, '˜', 0.9, above},
	{"ảẳẩẻểỉỏổởủửỷ", "aăâeêıoôơuưy", '¸', 1.1, above},
	{"ạặậẹệịọộợụựỵ", vowels, '.', 0.9, below},
	{"ơư", "ou", '’', 0.8, shoulder},
}

// lookalikes stand in for symbols that the views use and the fonts lack.
var lookalikes = map[rune]rune{'✕': '×', '✓': '√', '‖': '║', '▸': '►', '★': '*'}

// glyph returns a character's outline and its width. Both are zero if it cannot be drawn.
func glyph(f *sfnt.Font, b *sfnt.Buffer, r rune) (sfnt.Segments, fixed.Int26_6, error) {
	index, err := f.GlyphIndex(b, cmp.Or(lookalikes[r], r))
	if err != nil {
		return nil, 0, fmt.Errorf("raster: %q: %w", r, err)
	}
	if index == 0 {
		return accented(f, b, r)
	}
	width, err := f.GlyphAdvance(b, index, fixed.I(em), font.HintingNone)
	if err != nil {
		return nil, 0, fmt.Errorf("raster: %q: %w", r, err)
	}
	segments, err := f.LoadGlyph(b, index, fixed.I(em), nil)
	return slices.Clone(segments), width, err // The next call overwrites the buffer.
}

func accented(f *sfnt.Font, b *sfnt.Buffer, r rune) (sfnt.Segments, fixed.Int26_6, error) {
	for _, a := range accents {
		i := slices.Index([]rune(a.letters), unicode.ToLower(r))
		if i < 0 {
			continue
		}
		letter := []rune(a.bases)[i]
		if unicode.IsUpper(r) {
			letter = unicode.ToUpper(letter)
		}
		base, width, err := glyph(f, b, letter)
		if err != nil {
			return nil, 0, err
		}
		mark, _, err := glyph(f, b, a.mark)
		return append(base, a.position(mark, base.Bounds(), width)...), width, err
	}
	return nil, 0, nil
}

// position moves a mark to its place on a letter. The y axis points down from the baseline.
func (a accent) position(mark sfnt.Segments, letter fixed.Rectangle26_6, width fixed.Int26_6) sfnt.Segments {
	scale := fixed.Int26_6(math.Round(a.scale * float64(fixed.I(1))))
	box := mark.Bounds()
	center := box.Min.Add(box.Max).Div(fixed.I(2))
	distance := (box.Max.Y - center.Y).Mul(scale) + fixed.I(accentGap)

	target := fixed.Point26_6{X: width / 2}
	switch a.place {
	case above:
		target.Y = letter.Min.Y - distance
	case below:
		target.Y = letter.Max.Y + distance
	case shoulder:
		target = fixed.Point26_6{X: letter.Max.X, Y: letter.Min.Y}
	}
	for i := range mark {
		for j, point := range mark[i].Args {
			mark[i].Args[j] = point.Sub(center).Mul(scale).Add(target)
		}
	}
	return mark
}

// Missing returns the characters of a drawing that PNG and Image leave out, because their fonts do not have them.
func Missing(shapes []scene.Shape) (missing []rune, err error) {
	both, err := fonts()
	if err != nil {
		return nil, err
	}
	var b sfnt.Buffer
	seen := map[rune]bool{}
	for _, shape := range shapes {
		for _, e := range shape.Body {
			for _, r := range e.Text {
				if seen[r] || !unicode.IsPrint(r) {
					continue
				}
				seen[r] = true
				segments, width, err := glyph(both[0], &b, r)
				if err != nil {
					return nil, err
				}
				if len(segments) == 0 && width == 0 {
					missing = append(missing, r)
				}
			}
		}
	}
	return missing, nil
}
