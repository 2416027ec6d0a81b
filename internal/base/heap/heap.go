// Package heap counts live objects, for finding leaks natively and in the browser.
package heap

import "runtime"

// LiveObjects collects garbage and returns the number of objects that are left.
func LiveObjects() int {
	// Pools and objects with finalizers, such as references to JavaScript values, outlive the first collection.
	for range 3 {
		runtime.GC()
		runtime.Gosched()
	}

	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int(stats.HeapObjects)
}
