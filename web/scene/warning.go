package scene

import (
	"slices"
	"strings"
)

// Warned adds a band with a warning below a picture that is saved as a file, one sentence to a line, and returns the
// shapes and their new size. The proportions stay the same, since link previews declare them in advance. An empty
// warning changes nothing.
func Warned(shapes []Shape, size Size, warning string) ([]Shape, Size) {
	if warning == "" {
		return shapes, size
	}
	const padding, lineHeight, widthPerLetter = 14, 1.4, 0.56 // the last two in font sizes
	lines, longest := strings.SplitAfter(warning, ". "), 0
	for _, line := range lines {
		longest = max(longest, len(line))
	}
	font := min(18, max(12, size.H/24), (size.W-2*padding)/(widthPerLetter*float64(longest)))
	height := padding + lineHeight*font*float64(len(lines))
	whole := Size{size.W * (size.H + height) / size.H, size.H + height}
	shapes = slices.Clone(shapes)
	for i := range shapes {
		shapes[i].At.X += (whole.W - size.W) / 2
	}
	body := []El{el("rect", "x", "0", "y", "0", "width", num(whole.W), "height", num(height), "fill", "var(--danger-ink)")}
	for i, line := range lines {
		weight := "400"
		if i == 0 {
			weight = "700"
		}
		body = append(body, label(padding, padding/2+font*(1.05+lineHeight*float64(i)), strings.TrimSpace(line),
			"font-size", num(font), "font-weight", weight, "text-anchor", "start", "fill", "var(--on-danger)"))
	}
	band := Shape{ID: "warning", Layer: LayerMessages, Class: "warning", At: Point{0, size.H}, Body: body}
	return append(shapes, band), whole
}
