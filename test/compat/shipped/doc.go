// Package shipped checks the browser binary that ships, after internal/publish/wasmstrip has rewritten it, against
// native results. It runs the binary in Node, speaks the page's protocol to it, and opens runs as links. It does so for
// each tested version of Go, and also checks the binary's size.
//
// Its tests need the build tag node.
package shipped
