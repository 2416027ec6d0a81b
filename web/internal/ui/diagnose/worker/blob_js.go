package main

import (
	"errors"
	"io"
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// chunkBytes is how much is analyzed before the worker looks for newer input.
const chunkBytes = 512 << 10

var (
	errSuperseded = errors.New("the input has changed")
	errUnreadable = msg.Errorf("it may be a folder, or it may have been moved or changed")
)

// blobReader reads a Blob in chunks. Read waits for the browser, so it must be called from a goroutine of its own, and
// the worker handles messages in the meantime.
type blobReader struct {
	blob    js.Value
	offset  int64
	chunk   []byte
	proceed func(offset int64) bool // is asked after each wait
}

func (r *blobReader) Read(p []byte) (int, error) {
	if len(r.chunk) == 0 {
		chunk, err := readPart(r.blob, r.offset, chunkBytes)
		if !r.proceed(r.offset) {
			return 0, errSuperseded
		}
		if err != nil {
			return 0, err
		}
		if len(chunk) == 0 {
			return 0, io.EOF
		}
		r.chunk = chunk
		r.offset += int64(len(chunk))
	}

	n := copy(p, r.chunk)
	r.chunk = r.chunk[n:]
	return n, nil
}

// readPart waits for up to length bytes of a Blob.
func readPart(blob js.Value, offset, length int64) ([]byte, error) {
	settled := make(chan js.Value, 1)
	receive := js.FuncOf(func(_ js.Value, args []js.Value) any {
		settled <- args[0]
		return nil
	})
	defer receive.Release()
	blob.Call("slice", offset, offset+length).Call("arrayBuffer").Call("then", receive, receive)

	buffer := <-settled
	if buffer.Get("byteLength").IsUndefined() {
		return nil, errUnreadable
	}
	part := make([]byte, buffer.Get("byteLength").Int())
	js.CopyBytesToGo(part, js.Global().Get("Uint8Array").New(buffer))
	return part, nil
}

func sizeOf(blob js.Value) int64 { return int64(blob.Get("size").Float()) }
