// Package strip makes Go's WebAssembly output smaller and faster without changing what it computes. Its passes are:
//
//   - Drop file names, line numbers and most inlined calls, which only tracebacks show, and pack the rest (lines.go).
//   - Leave out table entries that a start function can compute in the browser (start.go).
//   - Turn forward jumps into direct branches (jumps.go).
//   - Rewrite calls and stack addresses so that they repeat, which compresses well (calls.go, places.go, addresses.go).
//   - Merge the linker's tens of thousands of short data segments into a few long ones (data.go).
//
// The last pass is valid for any compiler, and Join runs it alone. The others depend on the runtime's tables, so Strip
// accepts only the versions of Go in layouts. It reads its output back as the runtime will, and compares it with the
// input (verify.go). A pass must gain at least 2% in compressed size or in speed. This is what each one gains:
//
//	Left out                                          Compressed size   CPU time
//	direct jumps, which the short calls depend on     +14.5%            2.5 times
//	dropping line tables                              +8.8%
//	computing table entries at startup                +6.6%
//	short stack addresses                             +6.2%             no change
//	renumbering return addresses                      +2.5%             1.3 times
//	short calls for stack growth and nil checks       +2.0%             1.2 times
//	all of these, so that only data is merged         +48%              2.5 times
//	merging too, which leaves the linker's output     +53%
//
// The binary is built with Go 1.26 and compressed with brotli -q 7 -w 24. CPU time is that of the main thread in Node
// 20 while the engine opens a link with three members at 1,000 writes/s, as the fastest of 70 alternating rounds.
//
// Read strip.go first, then pclntab.go for what the tables are. module.go and function.go know the binary format.
package strip

import (
	"bytes"
	"errors"
	"fmt"
	"go/version"
	"slices"
	"strings"
)

// ErrCompiler is returned for a module of a compiler whose tables are not known.
var ErrCompiler = errors.New("unknown tables")

// gap is how many zeros end a data segment. Measured: from 64 on, more makes a difference of a tenth of a percent.
const gap = 4096

// shippedGap is the gap for Strip, whose output has to fit a host's limit for one file. A shorter gap leaves more zeros
// out but compresses slightly worse. Below this one, the segments are ten times as many.
const shippedGap = 32

// Join returns the module with few and long data segments. Nothing else changes, so any compiler will do.
func Join(file []byte) ([]byte, error) {
	m, err := parseModule(file)
	if err != nil {
		return nil, err
	}
	i, mem, err := m.memory()
	if err != nil {
		return nil, err
	}
	m[i].body = mem.encode(gap)
	return m.encode(), nil
}

// memory returns the place of the data section and the memory that it describes.
func (m module) memory() (int, image, error) {
	i, err := m.find(sectionData)
	if err != nil {
		return 0, nil, err
	}
	mem, err := parseData(m[i].body)
	return i, mem, err
}

// Strip returns the module without what a browser does not need. The error is ErrCompiler when another version of Go
// built the module: Join can still serve.
func Strip(file []byte) ([]byte, error) {
	before, out, err := strip(file)
	if err != nil {
		return nil, err
	}
	return out, verify(before, out)
}

// strip returns the tables as they were, too.
func strip(file []byte) (*tables, []byte, error) {
	m, err := parseModule(file)
	if err != nil {
		return nil, nil, err
	}
	if _, err := m.find(sectionStart); err == nil {
		return nil, nil, fmt.Errorf("%w: it has a start function, perhaps of an earlier strip", ErrModule)
	}
	t, err := m.tables()
	if err != nil {
		return nil, nil, err
	}
	if err := t.readFunctions(); err != nil {
		return nil, nil, err
	}
	before := *t
	before.mem = bytes.Clone(t.mem)
	if err := m.strip(t); err != nil {
		return nil, nil, err
	}
	before.funcs = t.funcs // they know the new numbers of their places
	return &before, m.encode(), nil
}

// tables finds the runtime's tables in a module's memory.
func (m module) tables() (*tables, error) {
	compiler, err := m.compiler()
	if err != nil {
		return nil, err
	}
	release, _, _ := strings.Cut(compiler, " ") // Experiments can follow the release's name.
	layout, ok := layouts[version.Lang(release)]
	if !ok {
		return nil, fmt.Errorf("%w: the compiler was %s", ErrCompiler, compiler)
	}
	_, mem, err := m.memory()
	if err != nil {
		return nil, err
	}
	return findTables(mem, layout)
}

// strip changes the tables, then the module.
func (m *module) strip(t *tables) error {
	recovers, err := m.recovers(t)
	if err != nil {
		return err
	}
	if err := m.shortenFunctions(t, recovers); err != nil {
		return err
	}
	t.dropLines(recovers)
	if err := t.packPCs(); err != nil {
		return err
	}
	if err := t.packData(); err != nil {
		return err
	}
	if err := t.packNames(); err != nil {
		return err
	}
	if err := t.dropDerived(); err != nil {
		return err
	}
	if err := m.addStart(t.startFunction()); err != nil {
		return err
	}
	i, err := m.find(sectionData)
	if err != nil {
		return err
	}
	(*m)[i].body = t.mem.encode(shippedGap)
	return nil
}

// shortenFunctions rewrites jumps, calls and addresses.
func (m module) shortenFunctions(t *tables, recovers []bool) error {
	imports, _, err := m.list(sectionImport)
	if err != nil {
		return err
	}
	jumps, err := m.addJumps(t)
	if err != nil {
		return err
	}
	return m.rewrite(func(i int, body []byte) ([]byte, error) {
		body, err := shortenJumps(body)
		if err != nil || i >= t.count { // the functions of addJumps have no number
			return body, err
		}
		return t.shortenFunction(i, imports, body, jumps, recovers[i])
	})
}

// shortenFunction rewrites the body of the i-th function, whose jumps are short already.
func (t *tables) shortenFunction(i, imports int, body []byte, jumps []jump, recovers bool) ([]byte, error) {
	f := &t.funcs[i]
	frames := t.pcTableOf(*f, 0)
	head, code, err := addLocals(body)
	if err != nil || code == nil {
		return head, err
	}
	c := &caller{r: &reader{b: code}, number: (t.first + i) << 16, frames: frames, jumps: jumps}
	if code, err = c.shorten(); err != nil {
		return nil, err
	}
	if !f.keepsInlined(recovers) { // An inline tree refers to the old numbers.
		if code, err = t.countPlaces(f, code); err != nil {
			return nil, err
		}
	}
	size := valueAt(frames, 1) // at 0 it is made
	code, framed, err := shortenAddresses(code, size, t.argsOfCalls(code, imports))
	if err != nil {
		return nil, err
	}
	if c.found {
		head = append(appendInt(append(head, opI32Const), int(int32(c.number))), opLocalSet, localNumber)
	}
	if framed {
		head = append(appendInt(append(head, opI32Const), size-reach), opLocalTee, localSize)
		head = append(head, opLocalGet, localSP, opAdd, opLocalSet, localTop)
	}
	return append(head, code...), nil
}

// recovers reports for each function whether it calls runtime.gorecover.
func (m module) recovers(t *tables) ([]bool, error) {
	i := slices.IndexFunc(t.funcs, func(f function) bool { return t.nameAt(f.name) == "runtime.gorecover" })
	if i < 0 {
		return make([]bool, t.count), nil // nothing recovers
	}
	list, err := m.callers(i)
	if err == nil && len(list) != t.count {
		err = fmt.Errorf("%w: %d functions, but code for %d", ErrTables, t.count, len(list))
	}
	return list, err
}
