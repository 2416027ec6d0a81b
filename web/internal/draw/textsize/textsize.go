// Package textsize measures text without a browser, so that a drawing can be laid out anywhere.
package textsize

import "strings"

// Font is what the width of a text depends on.
type Font struct {
	Size       float64
	Bold, Mono bool
}

// advances are the widths of the characters from space to ~ in Inter Regular, in hundredths of the font size.
var advances = [95]uint8{
	28, 29, 47, 63, 64, 98, 64, 30, 36, 36, 50, 66, 29, 46, 29, 36, 63, 41, 61, 62, 65, 59, 62, 57, 62, 62, 29, 30, 66, 66,
	66, 51, 97, 69, 65, 73, 72, 60, 59, 75, 74, 27, 57, 67, 57, 90, 75, 76, 64, 76, 64, 64, 65, 74, 69, 99, 68, 68, 63, 36,
	36, 36, 47, 46, 32, 56, 61, 57, 61, 58, 37, 61, 59, 24, 24, 55, 24, 88, 59, 60, 61, 61, 38, 53, 33, 59, 56, 82, 55, 56,
	55, 43, 33, 43, 66,
}

// spare is the margin that Width leaves.
const spare = 1.03

// Offset returns where a text that begins with a prefix continues. It has no margin, which would add up along a line.
func (f Font) Offset(prefix string) float64 { return f.Width(prefix) / spare }

// Width returns the width of a text in Inter or JetBrains Mono, with a margin for rounding and for fallback fonts.
func (f Font) Width(text string) float64 {
	hundredths := 0
	for _, r := range text {
		switch {
		case r == '\u2060': // a word joiner has no width
		case r >= 0x2e80: // CJK and emoji come from another font
			hundredths += 120
		case f.Mono:
			hundredths += 60
		case r >= ' ' && r <= '~':
			hundredths += int(advances[r-' '])
		case r == '·':
			hundredths += 29
		case r >= 0x2000:
			hundredths += 92
		default:
			hundredths += 60
		}
	}
	margin := spare
	if f.Bold && !f.Mono {
		margin = 1.09
	}
	return float64(hundredths) / 100 * f.Size * margin
}

// narrowest is the least width of a character, as a share of the font size.
const narrowest = 0.24

// Fit shortens a text at its end until it is no wider than width. It returns "" if not even an ellipsis fits.
func (f Font) Fit(text string, width float64) string {
	return f.shorten(text, width, func(runes []rune, n int) string {
		kept := string(runes[:n])
		// "in 4…" would misstate "in 407 ms", so a number goes whole.
		const digits = "0123456789.,"
		before := strings.TrimRight(kept, digits)
		if strings.HasSuffix(before, " ") && strings.ContainsRune(digits, runes[n]) || strings.HasSuffix(before, "=") {
			kept = before
		}
		return strings.TrimRight(kept, " ·") + "…"
	})
}

// FitEnd shortens a text at its start, for keys, which differ at their ends.
func (f Font) FitEnd(text string, width float64) string {
	return f.shorten(text, width, func(runes []rune, n int) string {
		kept := string(runes[len(runes)-n:])
		if i := strings.IndexByte(kept, '/'); i > 0 && i < len(kept)/3 && runes[max(len(runes)-n-1, 0)] != '/' {
			kept = kept[i:] // The end of a path segment is only noise.
		}
		return "…" + kept
	})
}

func (f Font) shorten(text string, width float64, keep func(runes []rune, n int) string) string {
	if f.Width(text) <= width {
		return text
	}
	runes := []rune(text)
	low, high := 0, min(len(runes), int(max(width, 0)/(narrowest*f.Size))+1) // low runes fit; high do not
	for high-low > 1 {
		if middle := (low + high) / 2; f.Width(keep(runes, middle)) <= width {
			low = middle
		} else {
			high = middle
		}
	}
	if short := keep(runes, low); f.Width(short) <= width {
		return short
	}
	return ""
}

// Wrap breaks a text into lines at its spaces. A word that is wider than a line is shortened.
func (f Font) Wrap(text string, width float64) []string {
	var lines []string
	for word := range strings.FieldsSeq(text) {
		if last := len(lines) - 1; last >= 0 && f.Width(lines[last]+" "+word) <= width {
			lines[last] += " " + word
		} else {
			lines = append(lines, f.Fit(word, width))
		}
	}
	return lines
}

// WrapName breaks a text such as a user's name or a key into at most a number of lines, after a space, a hyphen or a
// slash. The last line keeps its end, where similar names differ.
func (f Font) WrapName(text string, width float64, most int) []string {
	var lines []string
	for len(lines) < most-1 && f.Width(text) > width {
		end := 0
		for i, r := range text {
			startsWord := i == 0 || text[i-1] == ' '
			if startsWord || !strings.ContainsRune(" -/", r) {
				continue
			}
			if end > 0 && f.Width(strings.TrimSpace(text[:i+1])) > width {
				break
			}
			end = i + 1
		}
		if end == 0 || end == len(text) {
			break
		}
		lines = append(lines, f.Fit(strings.TrimSpace(text[:end]), width))
		text = text[end:]
	}
	return append(lines, f.fitLastWord(text, width))
}

// fitLastWord shortens the last word at its start, unless the others leave it too little room.
func (f Font) fitLastWord(text string, width float64) string {
	start := strings.LastIndexByte(text, ' ') + 1
	room := width - f.Width(text[:start])
	if room < width/3 {
		return f.Fit(text, width)
	}
	return text[:start] + f.FitEnd(text[start:], room)
}
