// Package recording is the format in which `etcdscope cluster` saves a run, and in which the page follows one.
//
// A recording is text that only ever grows, so a reader can start on it before it is complete:
//
//	# etcdscope recording 1. It contains every key, value and password that the programs sent.
//	model 0.12
//	config members=3 clients=2 preset=etcd seed=1 version=3.7 tcp-backoff=true
//	0 timeout n1
//	1200345 grpc c1 n2 1 Put CgFhEgEx --timeout 5s
//	2000000 crash n1
//	end 5000000 6d1f0a3c9b7e2d40 03be51c7a9f4e862
//
// A command's line starts with its time in microseconds. The last line has the time, the journal's hash and the state's
// hash, and then "full" if the cluster went on. A live feed also has lines such as "now 2100000", which say that every
// command up to that time has been sent.
package recording

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Version is the format that this package writes, and the newest that it reads.
const Version = 1

// BytesMax is the size of the largest recording.
const BytesMax = 64 << 20

// FileBytesMax is the size above which a file is refused unread. It leaves room for what BytesMax does not count, such
// as the carriage returns that Windows adds.
const FileBytesMax = BytesMax / 4 * 5

// ErrTooLarge is the error for a recording over these limits.
var ErrTooLarge = msg.Errorf("it is larger than a recording can be, %s", config.Size(BytesMax))

const signature = "# etcdscope recording "

// Is reports whether a text starts as a recording does.
func Is(start string) bool {
	return strings.HasPrefix(strings.TrimPrefix(start, byteOrderMark), signature)
}

const byteOrderMark = "\ufeff"

// End is the last line of a recording.
type End struct {
	At             sim.Time
	Journal, State string // the hashes
	Full           bool   // the recording had reached its limit
}

// EndOf returns the end of a recording that stops at a world's instant.
func EndOf(w *world.World) End {
	return End{At: w.Now(), Journal: export.Hash(w.Journal().Hash()), State: export.Hash(w.Hash())}
}

// Matches reports whether a replay has come to the same hashes.
func (e End) Matches(w *world.World) bool {
	replayed := EndOf(w)
	return replayed.Journal == e.Journal && replayed.State == e.State
}
