package page

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/textfile"
)

// fileText returns the text in an ArrayBuffer that holds a file's contents.
func fileText(buffer js.Value) (string, error) {
	array := js.Global().Get("Uint8Array").New(buffer)
	contents := make([]byte, array.Length())
	js.CopyBytesToGo(contents, array)
	return textfile.Decode(string(contents))
}

// decodeForScripts is fileText for the page's JavaScript. It returns {text} or {error}.
func decodeForScripts(_ js.Value, args []js.Value) any {
	text, err := fileText(args[0])
	if err != nil {
		return map[string]any{"error": err.Error()}
	}
	return map[string]any{"text": text}
}
