// Package filler keeps large generated values from using memory, so that a run can fill a database of gigabytes.
//
// Two kinds of value qualify. One is a single byte repeated, as put --size makes it; all of those are slices of one
// string. The other is a number padded with zeros, as a load makes it. Those cannot overlap, so each is replaced by a
// stand-in: a slice of a shared string that has the value's length, starts with at least MinSize/2 of its zeros, and
// ends with a marker and the number.
//
// Equal values have equal stand-ins. Code that needs only a value's length, its beginning or its equality to another
// stored value can therefore ignore this package. Code that prints, hashes or orders a value uses Expand, Split or
// Compare.
package filler

import (
	"cmp"
	"encoding/binary"
	"strconv"
	"strings"
)

// MinSize is the length from which a value is worth sharing.
const MinSize = 512

const (
	marker     = "\xff\x00\xfepad\x00\xfd"
	recordSize = len(marker) + 8 // the marker and the number
	maxDigits  = 18
	maxBlocks  = 64 // that a Pool remembers
)

// Recipe describes a value of Size bytes: Fill repeated, ending in Number in decimal unless that is zero.
type Recipe struct {
	Fill   byte
	Size   int
	Number uint64
}

// RecipeOf returns the recipe of a value or of a stand-in, if it has one.
func RecipeOf(v string) (Recipe, bool) {
	if len(v) < MinSize {
		return Recipe{}, false
	}
	if n, ok := standsFor(v); ok {
		return Recipe{'0', len(v), n}, true
	}
	head := v[:len(v)-maxDigits]
	if head[1:] != head[:len(head)-1] { // Only a repeated byte equals itself shifted by one.
		return Recipe{}, false
	}
	r := Recipe{Fill: v[0], Size: len(v)}
	if v[len(head):] == v[:maxDigits] {
		return r, true
	}
	var err error
	r.Number, err = strconv.ParseUint(v[len(head):], 10, 64)
	return r, r.Fill == '0' && err == nil
}

// Encode returns the recipe in a few bytes.
func (r Recipe) Encode() string {
	return string(binary.AppendUvarint(binary.AppendUvarint([]byte{r.Fill}, uint64(r.Size)), r.Number))
}

// Decode reads what Encode wrote.
func Decode(s string) Recipe {
	size, n := binary.Uvarint([]byte(s[1:]))
	number, _ := binary.Uvarint([]byte(s[1+n:]))
	return Recipe{s[0], int(size), number}
}

// standsFor returns the number of a stand-in, and false for any other string.
func standsFor(v string) (uint64, bool) {
	if len(v) < MinSize || !strings.HasPrefix(v[len(v)-recordSize:], marker) {
		return 0, false
	}
	return binary.BigEndian.Uint64([]byte(v[len(v)-recordSize+len(marker):])), true
}

// HasMarker reports whether a text contains what ends a stand-in, so that a value in it could be taken for one.
func HasMarker(text string) bool { return strings.Contains(text, marker) }

// Split returns a value as a number of leading zeros and the rest. For anything but a stand-in that is 0 and v.
func Split(v string) (zeros int, rest string) {
	n, ok := standsFor(v)
	if !ok {
		return 0, v
	}
	rest = strconv.FormatUint(n, 10)
	return len(v) - len(rest), rest
}

// Expand returns the value that a stand-in stands for, and any other string unchanged.
func Expand(v string) string {
	zeros, rest := Split(v)
	if zeros == 0 {
		return v
	}
	return strings.Repeat("0", zeros) + rest
}

// Compare orders two values as strings.Compare orders their expansions.
func Compare(a, b string) int {
	x, first := standsFor(a)
	if y, second := standsFor(b); first && second && len(a) == len(b) {
		return cmp.Compare(x, y)
	}
	return strings.Compare(Expand(a), Expand(b))
}

// Pool is a cache of the strings that values share. What it returns depends only on the recipe, so it is not part of a
// run's state. The zero Pool is ready to use.
type Pool struct {
	blocks *map[Recipe]string // A pointer keeps the types that contain a Pool comparable.
}

// Value returns the value of a recipe, or its stand-in.
func (p *Pool) Value(r Recipe) string {
	if r.Number == 0 {
		key := Recipe{Fill: r.Fill}
		if have := len(p.block(key)); have < r.Size {
			p.keep(key, strings.Repeat(string([]byte{r.Fill}), max(r.Size, 2*have)))
		}
		return p.block(key)[:r.Size]
	}
	// A block is Size zeros and then the records of consecutive numbers, which take up another half of Size.
	records := uint64(r.Size / 2 / recordSize)
	key := Recipe{r.Fill, r.Size, r.Number - r.Number%records}
	if p.block(key) == "" {
		tail := make([]byte, 0, r.Size/2)
		for i := range records {
			tail = binary.BigEndian.AppendUint64(append(tail, marker...), key.Number+i)
		}
		p.keep(key, strings.Repeat("0", r.Size)+string(tail))
	}
	start := int(r.Number-key.Number+1) * recordSize
	return p.block(key)[start : start+r.Size]
}

func (p *Pool) block(key Recipe) string {
	if p.blocks == nil {
		return ""
	}
	return (*p.blocks)[key]
}

func (p *Pool) keep(key Recipe, block string) {
	if p.blocks == nil || len(*p.blocks) >= maxBlocks {
		p.blocks = &map[Recipe]string{}
	}
	(*p.blocks)[key] = block
}
