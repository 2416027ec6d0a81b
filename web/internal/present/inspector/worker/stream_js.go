package main

import "syscall/js"

// stream reads part of a Blob in order, through one buffer. That takes half the time of FileReaderSync, and leaves no
// garbage of the file's size. Its reads wait for the browser, so they need a goroutine of their own.
type stream struct {
	reader      js.Value
	offset, end int64
}

var (
	streamBuffer js.Value // Each read takes it over, and hands it back with the result.
	settled      = make(chan js.Value, 1)
	settle       = js.FuncOf(func(_ js.Value, args []js.Value) any {
		settled <- args[0]
		return nil
	})
)

// openStream returns nil in a browser that cannot read into a buffer, such as Safari.
func openStream(file js.Value, offset, end int64) *stream {
	defer func() { _ = recover() }()
	reader := file.Call("slice", offset, end).Call("stream").Call("getReader", map[string]any{"mode": "byob"})
	return &stream{reader, offset, end}
}

// readAt fills p from an offset that the stream has not passed yet.
func (s *stream) readAt(p []byte, offset int64) error {
	const bufferBytes = 1 << 20
	if streamBuffer.IsUndefined() {
		streamBuffer = js.Global().Get("ArrayBuffer").New(bufferBytes)
	}
	for _, end := range []int64{offset, offset + int64(len(p))} {
		for s.offset < end {
			view := js.Global().Get("Uint8Array").New(streamBuffer, 0, min(end-s.offset, bufferBytes))
			s.reader.Call("read", view).Call("then", settle, settle)
			chunk := (<-settled).Get("value")
			streamBuffer = js.Undefined()
			if chunk.IsUndefined() || chunk.Length() == 0 {
				return errUnreadable
			} else if s.offset >= offset {
				js.CopyBytesToGo(p[s.offset-offset:], chunk)
			}
			streamBuffer, s.offset = chunk.Get("buffer"), s.offset+int64(chunk.Length())
		}
	}
	return nil
}

func (s *stream) close() {
	if s != nil {
		s.reader.Call("cancel").Call("then", settle, settle)
		<-settled
	}
}
