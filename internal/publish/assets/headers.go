package assets

import (
	"net/http"
	"path"
	"slices"
)

const (
	// ContentPolicy is the Content-Security-Policy of every page, without frame-ancestors, which differs by page and is
	// not allowed in a meta element. A page in a sandboxed frame can start its worker only from a blob.
	ContentPolicy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self' blob:; " +
		"style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; object-src 'none'; base-uri 'none'; " +
		"form-action 'self'"

	// MetaPolicy protects the pages on hosts that cannot send headers, such as GitHub Pages.
	MetaPolicy = `<meta http-equiv="Content-Security-Policy" content="` + ContentPolicy + `">
<meta name="referrer" content="no-referrer">`

	// CacheForever is the Cache-Control of a file whose name changes with its content.
	CacheForever = "public, max-age=31536000, immutable"
)

// frameable lists what other sites may put in a frame: the pages made for that, and those that the embed's fragment
// can name. None of them can change a run, a class or progress that the browser has stored.
var frameable = []string{"embed.html", framePage, "diagnose", "snapshot", "planner", "lessons", "drills"}

// IsFrameable reports whether other sites may put the page at a path in a frame.
func IsFrameable(name string) bool { return slices.Contains(frameable, path.Base(name)) }

// setSecurity sets the security headers for a path on a host.
func setSecurity(h http.Header, host, name string) {
	policy, ancestors := ContentPolicy, "'self'"
	if path.Base(name) == framePage {
		policy = PolicyAt("http://" + host) // In a policy, that stands for HTTPS too.
	}
	if IsFrameable(name) {
		ancestors = "*"
	}
	h.Set("Content-Security-Policy", policy+"; frame-ancestors "+ancestors)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	// A figure on another site fetches the engine from here. Static files are public, and hold nothing about a visitor.
	h.Set("Access-Control-Allow-Origin", "*")
}
