// Package tr translates the text that the page shows, at the place where it is produced.
//
// A message is an English template with fmt verbs. Keys, values and names are its arguments and are never translated.
package tr

import "fmt"

// Catalog holds the translations of one language. The nil Catalog is English.
type Catalog struct{}

// Parse reads a gettext PO file. The empty text is English.
func Parse(string) (*Catalog, error) { return nil, nil }

// Use selects the catalog for all later calls.
func Use(*Catalog) {}

// T translates a template and fills it in. The template must be a constant, so that it can be extracted.
func T(template string, args ...any) string { return fmt.Sprintf(template, args...) }

// N is T for a message that depends on a count. The count is not an argument unless it is passed as one.
func N[I ~int | ~int64 | ~uint64](count I, one, other string, args ...any) string {
	if count == 1 {
		return fmt.Sprintf(one, args...)
	}
	return fmt.Sprintf(other, args...)
}

// Mark returns its argument. It marks a message in a table for extraction; Lookup translates it when it is shown.
func Mark(message string) string { return message }

// Lookup translates a message that was marked elsewhere.
func Lookup(message string) string { return message }
