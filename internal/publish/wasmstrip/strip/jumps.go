package strip

import (
	"encoding/binary"
	"slices"
)

// Go's compiler knows one way to jump within a function. Each place that can be jumped to has numbers; a jump stores
// one of them in the first local variable and goes back to the beginning, where br_table goes to the place:
//
//	block                            ;; left by calls that unwind the stack; behind it the function returns 1
//	  loop
//	    block … block                ;; one for each place
//	      local.get 0
//	      br_table 0 0 1 2 2 …
//	    end                          ;; place 0
//	    …
//	    if  i32.const 4  local.set 0  br 7  end
//	    …
//	  end
//	end
//	i32.const 1
//
// The numbers differ wherever a jump stands, so a compressor finds little that it has seen before. A jump to a place
// further down can leave the blocks up to there instead, and what leaves the outermost block can return by itself:
//
//	br_if 2                          ;; instead of if … end
//	if  i32.const 1  return  end     ;; instead of br_if to the outermost block
//
// Nothing else changes: places keep their numbers, with which the runtime resumes a function, and jumps back stay as
// they are.

// jumper rewrites the jumps of one function.
type jumper struct {
	r      *reader
	out    []byte
	table  []int // the place that belongs to a number
	places int
	around int // blocks around those of the places: the loop, and the block that returns 1
	loop   int // which of them is the loop; -1: none
	passed int // places that are behind
	nested int // other blocks that are open
	done   bool
}

var (
	jumpIf     = []byte{opIf, blockNoType, opI32Const}
	jumpAlways = []byte{opI32Const}
	returnOne  = []byte{opIf, blockNoType, opI32Const, 1, opReturn, opEnd}
	lastReturn = []byte{opEnd, opI32Const, 1, opEnd}
)

// shortenJumps rewrites one function's body. One that does not begin as shown above stays as it is.
func shortenJumps(body []byte) ([]byte, error) {
	j := &jumper{r: &reader{b: body}}
	j.r.locals(j.r.count())
	if !j.begin() {
		return body, j.r.err
	}
	j.out = slices.Clone(body[:len(body)-len(j.r.b)])
	unwinds := j.around > 0 && j.loop != 0 && slices.Equal(body[max(0, len(body)-len(lastReturn)):], lastReturn)
	for len(j.r.b) > 0 && j.r.err == nil && !j.done {
		if !j.jump() && !(unwinds && j.unwind()) {
			j.keep()
		}
	}
	if j.done { // the first local variable is used for something else
		return body, nil
	}
	return j.out, j.r.err
}

// begin reads up to the end of the block with br_table, and reports whether it is there.
func (j *jumper) begin() bool {
	if !j.r.skip(opGlobalGet, 0, opLocalSet, 1) {
		return false
	}
	blocks := 0
	j.loop = -1
	for {
		switch {
		case j.r.skip(opBlock, blockNoType):
		case j.loop < 0 && j.r.skip(opLoop, blockNoType):
			j.loop = blocks
		default:
			if !j.r.skip(opLocalGet, 0, opBrTable) {
				return false
			}
			for range j.r.count() + 1 {
				j.table = append(j.table, j.r.uint())
			}
			j.places = slices.Max(j.table) + 1
			j.around = blocks - j.places
			j.passed = 1
			return j.r.skip(opEnd) && j.around >= 0 && (j.loop < 0 || j.loop == j.around-1)
		}
		blocks++
	}
}

// open is how many blocks are open.
func (j *jumper) open() int { return j.around + j.places - j.passed + j.nested }

// jump rewrites a jump to a place further down, if that comes next.
func (j *jumper) jump() bool {
	before := *j.r
	inside := 0
	if j.loop < 0 {
		return false
	}
	if j.r.skip(jumpIf...) {
		inside = 1
	} else if !j.r.skip(jumpAlways...) {
		return false
	}
	number := j.r.int()
	if !j.r.skip(opLocalSet, 0, opBr) || j.r.uint() != j.open()+inside-j.around || inside == 1 && !j.r.skip(opEnd) ||
		number < 0 || number >= len(j.table) || j.table[number] < j.passed {
		*j.r = before
		return false
	}
	j.out = append(j.out, byte(opBr+inside))
	j.out = binary.AppendUvarint(j.out, uint64(j.table[number]-j.passed+j.nested))
	return true
}

// unwind rewrites a branch out of the outermost block, if that comes next.
func (j *jumper) unwind() bool {
	before := *j.r
	if j.r.skip(opBrIf) && j.r.uint() == j.open()-1 {
		j.out = append(j.out, returnOne...)
		return true
	}
	*j.r = before
	return false
}

// keep copies one instruction.
func (j *jumper) keep() {
	// A call through a pointer keeps the pointer in the first local variable for a moment; nothing else reads it.
	if start := j.r.b; j.r.skip(opLocalSet, 0, opI32Const, 0, opLocalGet, 0) {
		j.out = append(j.out, start[:6]...)
		return
	}
	i := j.r.instruction()
	switch op := i[0]; {
	case op == opBlock || op == opLoop || op == opIf:
		j.nested++
	case op == opEnd && j.nested > 0:
		j.nested--
	case op == opEnd && j.passed < j.places:
		j.passed++
	case op == opEnd: // the loop, the outermost block or the function
		j.around--
	case op == opLocalGet:
		j.done = i[1] == 0
	}
	j.out = append(j.out, i...)
}
