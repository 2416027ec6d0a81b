package strip

import (
	"slices"
	"strings"
)

// unused has functions that Go links and no browser calls, by what their names begin with. They get an empty body: one
// that is called after all ends the program, as a check that fails does.
var unused = [...]string{
	// Times as text, read or written: the page has its own words for them. log writes the time, too; only msgpack logs,
	// and only of a type that has two fields of one name.
	"time.Parse", "time.parse", "time.nextStdChunk", "time.quote", "time.tzset", "time.Time.Append", "time.Time.append",
	"time.Time.Format", "time.Time.GoString", "time.Time.String", "time.appendInt", "time.appendNano",
	"log.(*Logger).output", "log.formatHeader", "log.itoa",
	// What the variable GODEBUG asks for: a page has no environment.
	"runtime.schedtrace", "runtime.printScavTrace", "runtime.checkFinalizersAndCleanups", "runtime.dumpTypesRec",
	"runtime.dumpStacksRec", "internal/bisect.", "internal/godebug.(*Setting).register", "internal/godebug.registerMetric",
	// runtime/metrics, runtime/trace and profiles, which nobody starts.
	"runtime.initMetrics", "runtime.(*profBuf).", "runtime.traceAdvance", "runtime.traceReadCPU", "runtime.traceSyncBatch",
	"runtime.traceStack", "runtime.traceWriter.", "runtime.traceEventWriter.", "runtime.(*traceStackTable).",
	"runtime.(*traceStringTable).", "runtime.(*traceTypeTable).",
	// Methods that are called by reflection: reflect.Value.Method is not linked, and nothing else makes such values.
	"reflect.callMethod", "reflect.methodReceiver", "reflect.makeMethodValue", "reflect.funcLayout", "reflect.newAbiDesc",
	"reflect.(*abiSeq).",
	"runtime.(*traceMap).", "runtime.(*traceRegionAlloc).", "runtime.traceLocker.G", "runtime.traceLocker.H",
	"runtime.traceLocker.P", "runtime.traceLocker.S", "runtime.traceLocker.e", "runtime.doRecordGoroutineProfile",
	"runtime.timeHistogramMetricsBuckets", "runtime.findGoroutineLeaks",
	// What is printed of memory that is broken, by a program that ends; frames of C.
	"runtime.hexdump", "runtime.(*hexdumper).", "runtime.tracebackHexdump", "runtime.gcDumpObject", "runtime.badPointer",
	"runtime.(*mspan).reportZombies", "runtime.printanycustomtype", "runtime.printAncestorTraceback",
	"runtime.printOneCgoTraceback", "runtime.printCgoTraceback", "runtime.callCgoSymbolizer", "runtime.expandCgoFrames",
	// Tests of the collector, and of programs on a clock of their own.
	"runtime.startCheckmarks", "runtime.endCheckmarks", "runtime.setCheckmark", "runtime.runCheckmark",
	"runtime.(*synctestBubble).",
	// More threads or fewer: there is one.
	"runtime.mexit", "runtime.(*p).destroy",
	// Compression at the level BestSpeed: links are to be short.
	"compress/flate.(*deflateFast).", "compress/flate.(*compressor).encSpeed",
	// The types of several modules: there are no plugins.
	"runtime.typesEqual",
}

// serving is a function of programs that answer requests on the edge: they write times, and read metrics.
const serving = "net/http.(*ServeMux).ServeHTTP"

const opUnreachable = 0x00

// isUnused reports whether no browser calls a function.
func (t *tables) isUnused(f function) bool {
	name := t.nameAt(f.name)
	return slices.ContainsFunc(unused[:], func(u string) bool { return strings.HasPrefix(name, u) })
}
