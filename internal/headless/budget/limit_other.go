//go:build !linux

package budget

import "math"

// addressSpace returns no limit: other systems rarely enforce one.
func addressSpace() int64 { return math.MaxInt64 }
