package snapshot

import (
	"slices"
	"strings"
)

// Names such as /tenant-17/config have an ID where Split expects a category, so no group stands out. They are grouped
// by their stem instead, which here is /tenant-.

// tableRows is how many groups a reader takes in at a glance.
const tableRows = 10

// isScattered reports whether the largest groups hold less than half of the data.
func isScattered(all Group, groups []Group) bool {
	var listed int64
	for _, g := range groups[:min(tableRows, len(groups))] {
		listed += g.Stored
	}
	return 2*listed < all.Stored
}

// stemOf returns a name up to the end of the first word after a position, or "" if no word follows.
func stemOf(name string, from int) string {
	const shortestWord = 3
	rest := strings.TrimPrefix(name[from:], "/")
	end := strings.IndexAny(rest, "0123456789/:.|_-")
	if end < shortestWord || rest[end] == '/' {
		return ""
	}
	if rest[end] < '0' || rest[end] > '9' {
		end++
	}
	return name[:len(name)-len(rest)+end]
}

// commonStems returns the stems that each hold at least a twentieth of the data under a prefix, in sorted order.
func (db *DB) commonStems(prefix string) (stems []string) {
	all, groups := db.split(prefix, tableRows, func(name string) string { return stemOf(name, len(prefix)) })
	for _, g := range groups {
		if g.Keys > tableRows && 20*g.Stored >= all.Stored {
			stems = append(stems, g.Prefix)
		}
	}
	slices.Sort(stems)
	return stems
}

// Overview returns the groups that are worth a row in a table, and the sum of all other keys under their shared prefix.
// Of thousands of similar groups it lists none, because the ten largest would say nothing.
func (db *DB) Overview() (groups []Group, rest Group) {
	all, largest := db.Split("", tableRows)
	rest = all
	for _, g := range largest {
		if !isScattered(all, largest) || 50*g.Stored >= all.Stored {
			groups = append(groups, g)
			rest.Remove(g)
		}
	}
	return groups, rest
}
