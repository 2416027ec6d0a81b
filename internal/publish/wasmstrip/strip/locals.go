package strip

import "slices"

// What is the same within a function and different in the next, such as the size of its frame, would stand in its code
// again and again. It is kept in local variables that have the same place in all functions. Go's compiler has the
// parameter in the first and the stack pointer in the second; its others move up.
const (
	localSP     = 1
	localNumber = 2 // what return addresses begin with: the number of the function
	localSize   = 3 // how large the frame is, less reach (addresses.go)
	localTop    = 4 // reach before its end: behind the end are the return address, arguments and results
	localsAdded = 3
	localsMost  = 60 // Go has fewer, so that one byte holds each
)

var reloadSP = []byte{opGlobalGet, 0, opLocalSet, localSP}

// addLocals makes room for these variables in a function's body, and returns it in two parts: the first ends where they
// can be set. A function that does not begin as Go's do has no second.
func addLocals(body []byte) (head, code []byte, err error) {
	r := &reader{b: body}
	groups := r.count()
	if !r.skip(1, typeInt32) {
		return body, nil, r.err
	}
	others := r.b
	r.locals(groups - 1)
	others = others[:len(others)-len(r.b)]
	if !r.skip(reloadSP...) {
		return body, nil, r.err
	}
	head = slices.Concat([]byte{byte(groups), 1 + localsAdded, typeInt32}, others, reloadSP)
	for len(r.b) > 0 {
		i := r.instruction()
		code = append(code, i...)
		if op := i[0]; op >= opLocalGet && op <= opLocalTee && i[1] > localSP {
			code[len(code)-1] += localsAdded
			if i[1] >= localsMost {
				r.fail("many local variables")
			}
		}
	}
	return head, code, r.err
}
