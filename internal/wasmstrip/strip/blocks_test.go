package strip

import (
	"bytes"
	"errors"
	"slices"
	"testing"
)

// inBlocks is the code of a function with a loop around that many blocks. What is behind the end of block 0 is given.
func inBlocks(count int, table []byte, rest ...[]byte) []byte {
	return slices.Concat([]byte{opBlock, blockNoType, opLoop, blockNoType},
		bytes.Repeat([]byte{opBlock, blockNoType}, count), []byte{opLocalGet, 0, opBrTable, byte(len(table) - 1)}, table,
		[]byte{opEnd}, slices.Concat(rest...), []byte{opEnd}, lastReturn)
}

// TestDropBlocks has functions of four blocks before and after.
func TestDropBlocks(t *testing.T) {
	for _, c := range []struct {
		name          string
		before, after []byte
	}{
		{"nothing leaves them", inBlocks(4, []byte{0}, []byte{opEnd, opDrop, opEnd, opEnd}),
			inBlocks(1, []byte{0}, []byte{opDrop})},
		{"br_table does", inBlocks(4, []byte{0, 2}, []byte{opEnd, opDrop, opEnd, opSelect, opEnd}),
			inBlocks(2, []byte{0, 1}, []byte{opDrop, opEnd, opSelect})},
		{"a branch does", inBlocks(4, []byte{0}, []byte{opBrIf, 2, opEnd, opBr, 1, opEnd, opSelect, opEnd}),
			inBlocks(2, []byte{0}, []byte{opBrIf, 0, opBr, 0, opSelect, opEnd})},
		{"past one that stays", inBlocks(4, []byte{0, 2}, []byte{opBr, 2, opEnd, opEnd, opEnd}),
			inBlocks(3, []byte{0, 1}, []byte{opBr, 1, opEnd, opEnd})},
		{"out of an if",
			inBlocks(4, []byte{0}, []byte{opIf, blockNoType, opBrIf, 0, opBr, 3, opEnd, opEnd, opEnd, opEnd}),
			inBlocks(2, []byte{0}, []byte{opIf, blockNoType, opBrIf, 0, opBr, 1, opEnd, opEnd})},
		{"to the loop", inBlocks(4, []byte{0, 3}, []byte{opBr, 3, opEnd, opEnd, opEnd, opBr, 0}),
			inBlocks(2, []byte{0, 1}, []byte{opBr, 1, opEnd, opBr, 0})},
		{"br_table goes to the loop", inBlocks(2, []byte{0, 2}, []byte{opEnd}), nil},
		{"another beginning", []byte{opBlock, blockNoType, opEnd, opEnd}, nil},
	} {
		want := c.after
		if want == nil {
			want = c.before
		}
		if got, err := dropBlocks(c.before); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s: % x, %v\nwant % x", c.name, got, err, want)
		}
	}
	if _, err := dropBlocks(inBlocks(2, []byte{0}, []byte{opBrTable, 0, 0, opEnd})); !errors.Is(err, ErrModule) {
		t.Errorf("a second br_table: %v", err)
	}
}
