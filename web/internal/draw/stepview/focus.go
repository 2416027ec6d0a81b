package stepview

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// IsMachine reports whether a word names a member, a client or an API server.
func IsMachine(word string) bool {
	return len(word) == 2 && strings.Contains("nca", word[:1]) && '1' <= word[1] && word[1] <= '9'
}

func separates(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// machineIn returns the machine that a shape belongs to. A link belongs to none.
func machineIn(id string) string {
	names := slices.DeleteFunc(strings.FieldsFunc(id, separates), func(word string) bool { return !IsMachine(word) })
	if len(names) != 1 || strings.HasPrefix(id, "side ") || strings.HasPrefix(id, "log cut ") {
		return ""
	}
	return names[0]
}

// dim fades the rivals of the shapes that a page points at: other machines, and other shapes of the same kind. Whatever
// the text mentions stays bright, and so do axes and headings.
func dim(shapes []scene.Shape, point string, words []string) (all []scene.Shape) {
	if point == "" {
		return shapes
	}
	kind := func(id string) string {
		if machineIn(id) != "" {
			return "machine"
		}
		first, _, _ := strings.Cut(id, " ")
		return first
	}
	ids := strings.Split(point, ", ")
	for i := range shapes {
		s := &shapes[i]
		machine := machineIn(s.ID)
		mentioned := slices.Contains(words, machine) ||
			machine == "" && slices.ContainsFunc(s.Body, func(e scene.El) bool { return slices.Contains(words, e.Text) })
		meant := func(id string) bool { return id == s.ID || machine != "" && machineIn(id) == machine }
		switch {
		case slices.ContainsFunc(ids, meant):
			s.Class += " pointed"
		case !mentioned && slices.ContainsFunc(ids, func(id string) bool { return kind(id) == kind(s.ID) }):
			s.Class += " dimmed"
			if body := bodyOf(s); body.text == "" && body.fill != "" { // Lines behind it must not show through.
				back := picture.Canvas{}
				back.Begin("behind " + s.ID)
				for _, p := range partsOf(s) {
					if p.text == "" && p.fill != "" {
						back.Box(p.box, p.radius, picture.Paint{Fill: picture.Ground})
					}
				}
				all = append(all, back.Shapes...)
			}
		}
		all = append(all, *s)
	}
	return all
}

// Mentioned returns the machines, keys and values that the text of a page names.
func Mentioned(card *wire.LessonCard) (words []string) {
	if card == nil {
		return nil
	}
	for i, piece := range strings.Split(card.Observe+" "+card.Question+card.Act, "`") {
		if i%2 == 0 { // This piece is prose, and the odd ones are between backticks.
			words = append(words, slices.DeleteFunc(strings.FieldsFunc(piece, separates),
				func(word string) bool { return !IsMachine(word) })...)
		} else if piece != "" && !strings.Contains(piece, " ") {
			words = append(words, piece)
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// Index returns where a text first has a whole word, or -1.
func Index(text, word string) int {
	for from := 0; ; from++ {
		i := strings.Index(text[from:], word)
		from += i
		if i < 0 {
			return -1
		}
		before, _ := utf8.DecodeLastRuneInString(text[:from])
		after, _ := utf8.DecodeRuneInString(text[from+len(word):])
		if separates(before) && separates(after) {
			return from
		}
	}
}

// mention finds words in the picture, and adds the highlights that appear while the reader points at them.
func mention(c *picture.Canvas, words []string) {
	drawn := make([][]part, len(c.Shapes))
	for i := range c.Shapes {
		if s := &c.Shapes[i]; s.Layer != scene.LayerMessages {
			drawn[i] = partsOf(s)
		}
	}
	for _, word := range words {
		m, best := picture.Mention{Text: word}, -1
		c.Begin("mention " + strconv.Itoa(len(c.Mentions)))
		for i, parts := range drawn {
			for k := range parts {
				at, rank := locate(word, parts[:k+1])
				if rank < 0 {
					continue
				}

				// Doubling leaves room for a tiebreaker: the machine's own shape wins, or for other words a bright one.
				rank *= 2
				if c.Shapes[i].ID == word || !IsMachine(word) && !strings.Contains(c.Shapes[i].Class, "dimmed") {
					rank++
				}
				if rank > best {
					best, m.Fill, m.Edge, m.Ink = rank, at.fill, at.stroke, parts[k].fill
				}
				m.Boxes = append(m.Boxes, at.box)
				c.Box(grown(at.box, 2), at.radius+2, picture.Paint{Stroke: picture.Data, Width: 3})
			}
		}
		if last := len(c.Shapes) - 1; best < 0 {
			c.Shapes = c.Shapes[:last]
		} else {
			c.Shapes[last].Class, c.Mentions = "mention", append(c.Mentions, m)
		}
	}
}

// locate looks for a word in the last of some parts. It returns the box that the word labels with rank 1, or else just
// the word with rank 0. The rank is -1 if the word is not there.
func locate(word string, parts []part) (at part, rank int) {
	const maxLabeledWidth = 200 // A box of this width or more is not highlighted as a whole.
	label := parts[len(parts)-1]
	if strings.Contains(label.text, " = ") {
		word = strings.Replace(word, "=", " = ", 1)
	}
	i := Index(label.text, word)
	if i < 0 {
		return at, -1
	}
	at = part{radius: 3, box: grown(scene.Rect{X: label.box.X + label.font.Offset(label.text[:i]), Y: label.box.Y,
		W: label.font.Width(word), H: label.box.H}, 1)}
	for _, p := range slices.Backward(parts) {
		if p.text == "" && p.box.Overlaps(at.box) {
			if p.box.W < maxLabeledWidth && (label.text == word || !IsMachine(word) && strings.Contains(label.text, "=")) {
				return p, 1
			}
			at.fill = p.fill
			break
		}
	}
	return at, 0
}
