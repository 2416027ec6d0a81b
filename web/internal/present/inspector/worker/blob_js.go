package main

import (
	"bytes"
	"errors"
	"io"
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/msg"
)

const chunkBytes = 4 << 20

var errUnreadable = msg.Errorf("it has changed or moved, or you may not read it. A browser cannot read the file of a " +
	"running member, so use `etcdscope inspect` or a snapshot for that")

func array(b []byte) js.Value {
	a := js.Global().Get("Uint8Array").New(len(b))
	js.CopyBytesToJS(a, b)
	return a
}

// blob is a Blob as an io.ReaderAt.
type blob struct {
	value  js.Value
	size   int64
	stream *stream // of the last large read
}

func newBlob(value js.Value) *blob {
	return &blob{value: value, size: int64(value.Get("size").Float())}
}

func (b *blob) ReadAt(p []byte, offset int64) (int, error) {
	const small, maxSkipped = 32 << 10, 256 << 10
	end := offset + int64(len(p))

	// A stream only moves forward, so it serves a read that is at most a little ahead of it and within its end.
	if s := b.stream; s == nil || offset < s.offset || offset > s.offset+maxSkipped || end > s.end {
		if len(p) <= small || end > b.size {
			return b.readOnce(p, offset)
		}
		if len(p) >= chunkBytes/2 { // More is likely to follow.
			end = b.size
		}
		b.closeStream()
		b.stream = openStream(b.value, offset, end)
		if b.stream == nil {
			return b.readOnce(p, offset)
		}
	}
	if err := b.stream.readAt(p, offset); err != nil {
		return 0, err
	}
	return len(p), nil
}

// closeStream lets go of the file, which an unfinished stream keeps open.
func (b *blob) closeStream() {
	b.stream.close()
	b.stream = nil
}

func (b *blob) readOnce(p []byte, offset int64) (n int, err error) {
	defer func() {
		if recover() != nil { // syscall/js turns the browser's exception into a panic.
			err = errUnreadable
		}
	}()
	part := b.value.Call("slice", offset, offset+int64(len(p)))
	buffer := js.Global().Get("FileReaderSync").New().Call("readAsArrayBuffer", part)
	n = js.CopyBytesToGo(p, js.Global().Get("Uint8Array").New(buffer))
	if n < len(p) {
		err = io.EOF
	}
	release(buffer)
	return n, err
}

// release frees an ArrayBuffer. Otherwise it would stay until Go's collector ran, which knows nothing of its size.
func release(buffer js.Value) {
	js.Global().Call("structuredClone", nil, map[string]any{"transfer": []any{buffer}})
}

// readAhead turns a decompressor's small reads into large ones.
type readAhead struct {
	blob     *blob
	progress func(done int64) error
	chunk    []byte
	start    int64
}

func (r *readAhead) ReadAt(p []byte, offset int64) (int, error) {
	if offset < 0 {
		return 0, io.ErrUnexpectedEOF
	}
	if offset < r.start || offset+int64(len(p)) > r.start+int64(len(r.chunk)) {
		chunk := make([]byte, max(len(p), chunkBytes/4))
		n, err := r.blob.ReadAt(chunk, offset)
		if errors.Is(err, errUnreadable) {
			return 0, err
		}
		r.chunk, r.start = chunk[:n], offset
	}
	if err := r.progress(offset); err != nil {
		return 0, err
	}
	return bytes.NewReader(r.chunk).ReadAt(p, offset-r.start)
}

// blobWriter collects a Blob outside WebAssembly's memory.
type blobWriter struct {
	parts   []any
	pending []byte
}

func (w *blobWriter) Write(p []byte) (int, error) {
	w.pending = append(w.pending, p...)
	if len(w.pending) >= chunkBytes {
		w.flush()
	}
	return len(p), nil
}

func (w *blobWriter) flush() {
	w.parts, w.pending = append(w.parts, array(w.pending)), w.pending[:0]
}

func (w *blobWriter) blob() *blob {
	w.flush()
	b := newBlob(js.Global().Get("Blob").New(w.parts))
	for _, part := range w.parts {
		release(js.ValueOf(part).Get("buffer"))
	}
	return b
}
