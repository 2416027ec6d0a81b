// Package order sorts as slices.SortFunc and slices.SortStableFunc do, for code that runs in the browser.
//
// The compiler copies those functions for each element type, at about 8 kB for a stable sort and 16 kB for the other.
// These share one copy, which keeps the browser binary smaller.
package order

import (
	"cmp"
	"sort"
)

// sorter hides a slice's type from package sort.
type sorter struct {
	length int
	less   func(i, j int) bool
	swap   func(i, j int)
}

func (s *sorter) Len() int           { return s.length }
func (s *sorter) Less(i, j int) bool { return s.less(i, j) }
func (s *sorter) Swap(i, j int)      { s.swap(i, j) }

func newSorter[E any](list []E, compare func(a, b E) int) *sorter {
	return &sorter{
		length: len(list),
		less:   func(i, j int) bool { return compare(list[i], list[j]) < 0 },
		swap:   func(i, j int) { list[i], list[j] = list[j], list[i] },
	}
}

// Sort is slices.SortFunc.
func Sort[E any](list []E, compare func(a, b E) int) {
	if len(list) > 1 {
		sort.Sort(newSorter(list, compare))
	}
}

// Stable is slices.SortStableFunc.
func Stable[E any](list []E, compare func(a, b E) int) {
	if len(list) > 1 {
		sort.Stable(newSorter(list, compare))
	}
}

// Sorted returns a copy of the list, sorted as Stable sorts it.
func Sorted[E any](list []E, compare func(a, b E) int) []E {
	sorted := append([]E(nil), list...)
	Stable(sorted, compare)
	return sorted
}

// Ascending is slices.Sort, for elements other than strings. The standard library links the copy for strings anyway.
func Ascending[E cmp.Ordered](list []E) { Sort(list, cmp.Compare[E]) }
