// Package options says how one page fits into a document, which may hold several.
package options

import "strings"

// Options say which parts of the document an instance of the page takes for itself.
type Options struct {
	Name    string // prefixes its element IDs and storage keys; "" for the only page of a document
	Session int    // its engine, among those in the worker
	Address bool   // the fragment of the document's address is its run, and it may change it
	Run     string // the link fragment to open if the address names no run; "": the usual first run
	Home    string // the address that links to its runs lead to
	Embed   string // the address of the page that other sites may put in a frame
	Storage bool   // it remembers preferences in the browser's storage
	Notices bool   // the document wants to know what happens in the run
	Letters bool   // single-key shortcuts work until the user turns them off
}

// ID returns the ID that an element has in the document.
func (o *Options) ID(name string) string {
	if o.Name == "" {
		return name
	}
	return o.Name + "-" + name
}

// NameOf reverses ID. It returns "" for an element of another page.
func (o *Options) NameOf(id string) string {
	name, mine := strings.CutPrefix(id, o.ID(""))
	if !mine {
		return ""
	}
	return name
}

// Attribute returns an attribute's value as it is written in the document, where IDs and references to them are
// prefixed.
func (o *Options) Attribute(name, value string) string {
	switch name {
	case "id", "for", "aria-controls", "aria-labelledby":
		return o.ID(value)
	}
	return value
}

// StorageKey returns the key under which something is remembered.
func (o *Options) StorageKey(name string) string {
	if o.Name == "" {
		return "etcdscope." + name
	}
	return "etcdscope." + o.Name + "." + name
}
