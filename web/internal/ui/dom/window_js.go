package dom

import "syscall/js"

var performance = js.Global().Get("performance")

// Now returns a monotonic time in milliseconds.
func Now() float64 { return performance.Call("now").Float() }

// Random returns a random number from 0 up to 1.
func Random() float64 { return js.Global().Get("Math").Call("random").Float() }

// MatchesMedia evaluates a media query.
func MatchesMedia(query string) bool {
	return js.Global().Call("matchMedia", query).Get("matches").Bool()
}

// Navigator returns window.navigator.
func Navigator() js.Value { return js.Global().Get("navigator") }

// Location returns a part of the document's address, such as "hash".
func Location(part string) string { return js.Global().Get("location").Get(part).String() }

// Array copies bytes into a Uint8Array.
func Array(b []byte) js.Value {
	array := js.Global().Get("Uint8Array").New(len(b))
	js.CopyBytesToJS(array, b)
	return array
}

// Bytes copies the contents of an ArrayBuffer or a Uint8Array.
func Bytes(buffer js.Value) []byte {
	array := js.Global().Get("Uint8Array").New(buffer)
	b := make([]byte, array.Length())
	js.CopyBytesToGo(b, array)
	return b
}

// Blob returns a file with a text in it.
func Blob(contents, mediaType string) js.Value {
	return js.Global().Get("Blob").New([]any{contents}, map[string]any{"type": mediaType})
}

// Try calls a function and reports whether it returned without an exception. Browsers throw when storage is full or
// forbidden, and when a page writes to its history too often.
func Try(do func()) (ok bool) {
	defer func() { ok = recover() == nil }()
	do()
	return true
}

// Storage returns localStorage, sessionStorage or indexedDB. Call it inside Try: where storage is forbidden, even
// reading the property throws, and Go can only recover from that if it happens in a call.
func Storage(name string) js.Value { return js.Global().Get("Reflect").Call("get", js.Global(), name) }
