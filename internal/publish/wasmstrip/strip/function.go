package strip

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
)

const (
	opCall       = 0x10
	functionType = 0x60
)

// callers reports for each function whether it calls the function of that index. It looks for the bytes of the call, so
// a constant that looks like one counts, too: rather one too many.
func (m module) callers(callee int) ([]bool, error) {
	imports, _, err := m.list(sectionImport)
	if err != nil {
		return nil, err
	}
	count, r, err := m.list(sectionCode)
	if err != nil {
		return nil, err
	}
	call := appendInt([]byte{opCall}, imports+callee) // Go's linker writes it as if it were signed
	var list []bool
	for range count {
		list = append(list, bytes.Contains(r.bytes(r.uint()), call))
	}
	return list, r.err
}

// rewrite changes the body of each function.
func (m module) rewrite(change func(i int, body []byte) ([]byte, error)) error {
	place, err := m.find(sectionCode)
	if err != nil {
		return err
	}
	count, r, err := m.list(sectionCode)
	if err != nil {
		return err
	}
	code := binary.AppendUvarint(nil, uint64(count))
	for i := range count {
		b, err := change(i, r.bytes(r.uint()))
		if err != nil {
			return err
		}
		code = append(binary.AppendUvarint(code, uint64(len(b))), b...)
	}
	m[place].body = code
	return r.err
}

// addFunction adds a function of that type behind all others, so that none of them gets another index, and returns its
// own.
func (m module) addFunction(kind int, body []byte) (int, error) {
	imports, _, err := m.list(sectionImport)
	if err != nil {
		return 0, err
	}
	functions, _, err := m.list(sectionFunction)
	if err != nil {
		return 0, err
	}
	if err := m.appendItem(sectionFunction, binary.AppendUvarint(nil, uint64(kind))); err != nil {
		return 0, err
	}
	item := append(binary.AppendUvarint(nil, uint64(len(body))), body...)
	return imports + functions, m.appendItem(sectionCode, item)
}

// addStart adds a function without parameters and results, and has it run when the module is instantiated.
func (m *module) addStart(body []byte) error {
	kind, err := m.typeOf()
	if err != nil {
		return err
	}
	index, err := m.addFunction(kind, body)
	if err != nil {
		return err
	}
	before, err := m.find(sectionElement)
	if err != nil {
		return err
	}
	*m = slices.Insert(*m, before, section{sectionStart, binary.AppendUvarint(nil, uint64(index))})
	return nil
}

// appendItem adds an item to the one section of that number.
func (m module) appendItem(id byte, item []byte) error {
	i, err := m.find(id)
	if err != nil {
		return err
	}
	count, r, err := m.list(id)
	if err != nil {
		return err
	}
	m[i].body = slices.Concat(binary.AppendUvarint(nil, uint64(count+1)), r.b, item)
	return nil
}

// typeOf finds the type of a function with these parameters and results, one byte each.
func (m module) typeOf(values ...byte) (int, error) {
	count, r, err := m.list(sectionType)
	if err != nil {
		return 0, err
	}
	for i := range count {
		r.expect(functionType)
		parameters, results := r.bytes(r.uint()), r.bytes(r.uint())
		if r.err == nil && bytes.Equal(slices.Concat(parameters, results), values) && len(parameters) >= len(results) {
			return i, nil
		}
	}
	return 0, fmt.Errorf("%w: no type of a function with %d parameters and results", ErrModule, len(values))
}
