// Package toggle lets one test binary hold many mutants. The instrumented code calls it at each mutated place, and an
// environment variable chooses the one mutant that is switched on. Everywhere else, the code behaves as it is written.
package toggle

import (
	"cmp"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"sync/atomic"
	"time"
)

// The environment variables of a test binary.
const (
	// ActiveVariable holds the number of the mutant to switch on.
	ActiveVariable = "MUTANT"
	// LogVariable names a file, which gets the number of each mutant that would have changed something.
	LogVariable = "MUTANT_LOG"
)

// MaxMutants is the size of the largest sample. Mutants are numbered from 1.
const MaxMutants = 1000

// maxHeap stops a mutant that allocates in an endless loop before it takes the machine down.
const maxHeap = 3 << 30

var (
	active, _ = strconv.Atoi(os.Getenv(ActiveVariable))
	logPath   = os.Getenv(LogVariable)
	logged    [MaxMutants + 1]atomic.Bool
)

func init() {
	if active > 0 {
		go watchHeap()
	}
}

func watchHeap() {
	var stats runtime.MemStats
	for stats.HeapAlloc < maxHeap {
		time.Sleep(time.Second / 2)
		runtime.ReadMemStats(&stats)
	}
	panic("the mutant uses too much memory")
}

// On reports whether a mutant is switched on. Call it only where the mutant could make a difference, because the tests
// that get here are the ones that are run against it.
func On(mutant int) bool {
	if logPath != "" && !logged[mutant].Load() {
		logged[mutant].Store(true)
		appendToLog(mutant)
	}
	return mutant == active
}

func appendToLog(mutant int) {
	file, err := os.OpenFile(logPath, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		panic(err)
	}
	_, _ = fmt.Fprintln(file, mutant) // A lost line can only make a mutant survive.
	_ = file.Close()
}

// Negate returns a condition, or its opposite.
func Negate(mutant int, condition bool) bool { return condition != On(mutant) }

// Strict compares with < or >, or else with <= or >=. Sign is -1 for less, and 1 for greater.
func Strict[T cmp.Ordered](mutant, sign int, a, b T) bool {
	if a == b {
		return On(mutant)
	}
	return sign < 0 && a < b || sign > 0 && a > b
}

// Inclusive compares with <= or >=, or else with < or >.
func Inclusive[T cmp.Ordered](mutant, sign int, a, b T) bool {
	if a == b {
		return !On(mutant)
	}
	return sign < 0 && a < b || sign > 0 && a > b
}

// And returns a && b, or else a || b.
func And(mutant int, a bool, b func() bool) bool {
	if On(mutant) {
		return a || b()
	}
	return a && b()
}

// Or returns a || b, or else a && b.
func Or(mutant int, a bool, b func() bool) bool {
	if On(mutant) {
		return a && b()
	}
	return a || b()
}

type number interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~float32 | ~float64
}

// Add returns a + b, or else a - b.
func Add[T number](mutant int, a, b T) T {
	if b != 0 && On(mutant) {
		return a - b
	}
	return a + b
}

// Subtract returns a - b, or else a + b.
func Subtract[T number](mutant int, a, b T) T {
	if b != 0 && On(mutant) {
		return a + b
	}
	return a - b
}

// Multiply returns a * b, or else a / b.
func Multiply[T number](mutant int, a, b T) T {
	if On(mutant) {
		return a / b
	}
	return a * b
}

// Divide returns a / b, or else a * b.
func Divide[T number](mutant int, a, b T) T {
	if On(mutant) {
		return a * b
	}
	return a / b
}
