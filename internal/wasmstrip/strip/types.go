package strip

import "fmt"

// Each type has a hash: four bytes that no compressor can make less of. A type switch compares it with the hashes of
// its cases, which are constants of the code: Go makes no jump tables for WebAssembly. Everywhere else it only spreads
// types over a table. For that one byte is enough, and none for a type that neither code nor a method table (itab)
// names: hardly a value has it.

// More words of runtime.moduledata, and the fields of abi.Type and abi.ITab.
const (
	moduleTypes     = 37
	moduleTypeLinks = 45 // a slice of offsets from the types: of those without a name, such as *T
	moduleItabs     = 48 // a slice of addresses

	typeHash    = 16
	typeKind    = 23
	typeElem    = 6 // the word with the address of T in *T
	kindPointer = 22
	itabType    = 1 // a word
)

// dropHashes clears the hashes that no type switch asks for.
func (m module) dropHashes(t *tables) error {
	named, err := m.constants()
	if err != nil {
		return err
	}
	// whole is the address of a type or an itab; one that is outside of memory is an error.
	whole := func(at int) int {
		if !t.mem.holds(block{at, 8 * (typeElem + 1)}) {
			at, err = 0, fmt.Errorf("%w: a type at %#x is outside of memory", ErrTables, at)
		}
		return at
	}
	for i := range t.itabs.size / 8 {
		named[t.mem.word(whole(t.mem.word(t.itabs.at, i)), itabType)] = true
	}
	drop := func(at int) {
		b := block{at + typeHash, 4}
		if hash := t.mem.u32(b.at); named[hash] || named[int(int32(hash))] {
			return
		}
		if named[at] {
			b = block{b.at + 1, 3}
		}
		clear(t.mem.slice(b))
		t.hashes = append(t.hashes, b)
	}
	for i := range t.typeLinks.size / 4 {
		at := whole(t.types + t.mem.u32(t.typeLinks.at+4*i))
		if drop(at); t.mem[at+typeKind] == kindPointer {
			drop(whole(t.mem.word(at, typeElem)))
		}
	}
	return err
}

// constants returns all numbers that the code has.
func (m module) constants() (map[int]bool, error) {
	found := map[int]bool{}
	return found, m.rewrite(func(_ int, body []byte) ([]byte, error) {
		r := &reader{b: body}
		for r.locals(r.count()); len(r.b) > 0; {
			if i := r.instruction(); r.err == nil && (i[0] == opI64Const || i[0] == opI32Const) {
				found[(&reader{b: i[1:]}).int()] = true
			}
		}
		return body, r.err
	})
}
