// Package stable sorts slices with little code. slices.SortStableFunc is compiled again for every element type, which
// adds up in the browser binary.
package stable

import "sort"

// Sort sorts a list as slices.SortStableFunc does.
func Sort[T any](list []T, compare func(a, b T) int) {
	sort.SliceStable(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}

// Numbers sorts a list in ascending order.
func Numbers[T ~int64](list []T) { sort.Slice(list, func(i, j int) bool { return list[i] < list[j] }) }
