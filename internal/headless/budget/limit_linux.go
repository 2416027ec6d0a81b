package budget

import (
	"math"
	"syscall"
)

// addressSpace returns the process's limit on virtual memory, as ulimit -v sets it.
func addressSpace() int64 {
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_AS, &limit); err != nil {
		return math.MaxInt64
	}
	return int64(min(limit.Cur, math.MaxInt64))
}
