package strip

import "slices"

// Go's compiler ends a block behind each call and behind each piece of straight code, whether anything goes there or
// not. So the distances of branches and the list of br_table count blocks that make no difference. Those that nothing
// leaves are taken out: the numbers get smaller, and more of them are alike.
//
// Blocks are counted as br_table counts them: 0 is the innermost, which ends first.

// blocks is the code of a function that begins as jumps.go shows.
type blocks struct {
	head   []byte // the code up to the end of block 0
	around []byte // its beginning: what opens the block that returns 1 and the loop
	count  int    // of the blocks within these
	table  []int  // the block that belongs to a number
	steps  []step // the rest of the code
}

// step is an instruction, and where it stands. What is around the blocks is counted on behind them.
type step struct {
	code   []byte
	passed int // blocks that have ended before
	nested int // other blocks that are open, such as that of an if
}

// readBlocks takes a function's code apart. The result is nil if it begins otherwise.
func readBlocks(code []byte) (*blocks, error) {
	b, r := &blocks{}, &reader{b: code}
	r.skip(opBlock, blockNoType)
	if r.skip(opLoop, blockNoType) {
		b.around = code[:len(code)-len(r.b)]
	}
	for r.b = code[len(b.around):]; r.skip(opBlock, blockNoType); {
		b.count++
	}
	if !r.skip(opLocalGet, 0, opBrTable) {
		return nil, nil
	}
	for range r.count() + 1 {
		b.table = append(b.table, r.uint())
	}
	if !r.skip(opEnd) || slices.Max(b.table) >= b.count {
		return nil, r.err
	}
	b.head = code[:len(code)-len(r.b)]
	b.steps = make([]step, 0, len(r.b)/2) // most instructions have two bytes or more
	for s := (step{passed: 1}); len(r.b) > 0; {
		s.code = r.instruction()
		b.steps = append(b.steps, s)
		switch op := s.code[0]; {
		case op == opBlock || op == opLoop || op == opIf:
			s.nested++
		case s.ends():
			s.passed++
		case op == opEnd:
			s.nested--
		case op == opBrTable:
			r.fail("a second br_table")
		}
	}
	return b, r.err
}

// ends reports whether this is the end of the block s.passed.
func (s step) ends() bool { return s.code[0] == opEnd && s.nested == 0 }

// target returns the block that a branch leaves; -1 for a nested one, and for other instructions.
func (s step) target() int {
	if op := s.code[0]; op == opBr || op == opBrIf {
		if depth := (&reader{b: s.code[1:]}).uint(); depth >= s.nested {
			return s.passed + depth - s.nested
		}
	}
	return -1
}

// branches counts for each block the branches that leave it.
func (b *blocks) branches() []int {
	list := make([]int, b.count)
	for _, s := range b.steps {
		if block := s.target(); block >= 0 && block < b.count {
			list[block]++
		}
	}
	return list
}

// dropBlocks returns the code without the blocks that neither a branch nor br_table leaves.
func dropBlocks(code []byte) ([]byte, error) {
	b, err := readBlocks(code)
	if b == nil || err != nil {
		return code, err
	}
	uses := b.branches()
	uses[0]++ // br_table stands in it
	for _, block := range b.table {
		uses[block]++
	}
	out := slices.Clone(b.around)
	dropped := make([]int, b.count+1) // how many before each block
	for block, n := range uses {
		dropped[block+1] = dropped[block]
		if n > 0 {
			out = append(out, opBlock, blockNoType)
		} else {
			dropped[block+1]++
		}
	}
	out = appendUints(append(out, opLocalGet, 0, opBrTable), len(b.table)-1)
	for _, block := range b.table {
		out = appendUints(out, block-dropped[block])
	}
	out = append(out, opEnd)
	for _, s := range b.steps {
		if block := s.target(); block >= 0 {
			between := dropped[min(block, b.count)] - dropped[min(s.passed, b.count)]
			out = appendUints(append(out, s.code[0]), s.nested+block-s.passed-between)
		} else if !s.ends() || s.passed >= b.count || uses[s.passed] > 0 {
			out = append(out, s.code...)
		}
	}
	return out, nil
}
