// Package tr translates the text that the page shows, at the place where it is produced.
//
// A message is an English template with fmt verbs. Keys, values and names are its arguments and are never translated.
// Write whole sentences: a translator can reorder arguments with %[2]s, but cannot reorder concatenated fragments.
package tr

import (
	"fmt"
	"sync/atomic"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// current is one for the whole process. That suits WebAssembly, which has one thread: each page or engine selects its
// own catalog before it produces text. Native programs only use English.
var current atomic.Pointer[Catalog]

// Use selects the catalog for all later calls.
func Use(c *Catalog) { current.Store(c) }

// Current returns the catalog that is in use.
func Current() *Catalog { return current.Load() }

// T translates a template and fills it in. The template must be a constant, so that it can be extracted.
func T(template string, args ...any) string {
	if c := Current(); c != nil {
		template, args = c.Template(msg.Marked(template)), c.arguments(args)
	}
	return fmt.Sprintf(template, args...)
}

// N is T for a message that depends on a count. The count is not an argument unless it is passed as one.
func N[I msg.Integer](count I, one, other string, args ...any) string {
	return Of(msg.Plural(count, one, other, args...))
}

// Mark returns its argument. It marks a message in a table for extraction; Lookup translates it when it is shown.
func Mark(message string) string { return message }

// Lookup translates a message that was marked elsewhere. Never pass it anything that a user wrote.
func Lookup(message string) string { return Current().Template(msg.Marked(message)) }

// Of translates a message from the simulator.
func Of(s msg.Source) string { return Current().translate(s.Message()) }

// Error translates an error from the simulator. Other errors, such as etcd's own, stay as they are.
func Error(err error) string { return Of(msg.Of(err)) }
