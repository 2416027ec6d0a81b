package diagnose

import (
	"errors"
	"io"
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/dom"
)

// chunkBytes is how much is analyzed before the browser gets a turn. It takes about one animation frame.
const chunkBytes = 128 << 10

var (
	errSuperseded = errors.New("the input has changed")
	errUnreadable = msg.Errorf("it may be a folder, or it may have been moved or changed")
)

// blobReader reads a Blob in chunks. Read waits for the browser, so it must be called from a goroutine of its own, and
// the page handles events in the meantime.
type blobReader struct {
	scope   *dom.Scope
	blob    js.Value
	offset  int64
	chunk   []byte
	proceed func(offset int64) bool // is asked after each wait
}

func (r *blobReader) Read(p []byte) (int, error) {
	if len(r.chunk) == 0 {
		settled := make(chan js.Value, 1)
		receive := r.scope.Once(func(result js.Value) { settled <- result })
		r.blob.Call("slice", r.offset, r.offset+chunkBytes).Call("arrayBuffer").Call("then", receive, receive)
		switch result := <-settled; {
		case !r.proceed(r.offset):
			return 0, errSuperseded
		case result.Get("byteLength").IsUndefined():
			return 0, errUnreadable
		default:
			r.chunk = dom.Bytes(result)
		}
		if r.offset += int64(len(r.chunk)); len(r.chunk) == 0 {
			return 0, io.EOF
		}
	}
	n := copy(p, r.chunk)
	r.chunk = r.chunk[n:]
	return n, nil
}

// blobOf turns a JavaScript string into a Blob, without copying it into Go.
func blobOf(text js.Value) js.Value { return js.Global().Get("Blob").New([]any{text}) }

func sizeOf(blob js.Value) int64 { return int64(blob.Get("size").Float()) }
