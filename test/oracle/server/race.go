package server

import (
	"regexp"

	"github.com/etcdscope/etcdscope/internal/testkit/retry"
)

// longTTL is the number of seconds from which a lease is expected to outlast its run.
const longTTL = 50

const (
	leaseExpires retry.Race = "a real lease can expire between two calls, while simulated time stands still"
	serverStalls retry.Race = "a busy machine can make a real server time out or lose its leader"
)

var stalled = regexp.MustCompile(`timed out|deadline exceeded|leader changed|no leader`)

// raceIn returns the race that may have caused a difference. Without one, the difference counts even if it does not
// recur when the run is replayed.
func raceIn(difference error, hadShortLease bool) retry.Race {
	switch {
	case stalled.MatchString(difference.Error()):
		return serverStalls
	case hadShortLease:
		return leaseExpires
	}
	return ""
}
