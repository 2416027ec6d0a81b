package diagnose

import (
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// These rules read how a member's process started and ended.

// exit is the first panic or fatal error in the input.
type exit struct {
	line      input.Line
	explained bool       // a rule knows why it happened
	frame     input.Line // of its stack trace, in code that reads stored data
	ranBefore input.Line // says that a starting member found its data
}

// observeFrame looks for code that reads the database or the WAL in a stack trace.
func (x *exit) observeFrame(e *input.Entry) {
	if x.frame.Text == "" && e.Program != "containerd" && containsAny(e.Message, "bbolt.(", "bolt.(", "bbolt._assert",
		"bbolt/internal", "mvcc.bytesToRev", "ecoverSnapshotBackend(", "mvcc.(*store).restore(",
		"mvcc.BytesToRev", "mvcc.restoreIntoIndex", "wal.(*WAL).ReadAll") {
		x.frame = e.Line.Quote()
	}
}

func storagePanic(a *Analysis, e *Evidence) {
	if a.exit.frame.Text != "" && !a.exit.explained {
		e.quote(a.exit.line, a.exit.frame)
	}
}

func ownAddressLost(a *Analysis, e *Evidence) {
	if a.hit("own-address").count > 0 {
		e.quote(a.exit.ranBefore)
	}
}

// advertisedElsewhere finds a member that has restarted with a new peer URL, while the others fail to reach the old
// one.
func advertisedElsewhere(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		host := m.peerURL[strings.LastIndexByte(m.peerURL, '/')+1:]
		for _, kind := range [...]eventKind{refused, unroutable} {
			if host != "" && m.advertisedURLs != "" && !hasHost(m.advertisedURLs, host) &&
				strings.Contains(m.lines[kind].Text, host) {
				e.quote(m.advertised, m.lines[kind])
				e.blame(m.label())
			}
		}
	}
}

// hasHost reports whether a list of URLs has exactly this host and port.
func hasHost(urls, host string) bool {
	for _, rest := range strings.Split(urls, "/"+host)[1:] {
		if rest == "" || !unicode.IsDigit(rune(rest[0])) {
			return true
		}
	}
	return false
}

// endsInShutdown reports whether the input ends as several members are stopped together.
func (t *timeline) endsInShutdown() bool {
	const shutdownWindow = 10 * second
	stops := 0
	for _, e := range t.events {
		if e.kind == stopping && t.end-e.at < shutdownWindow && (stops == 0 || e.at != t.stoppedAt) {
			stops++
		}
	}
	return stops > 1
}

// terminated finds a member that was told to stop, and did not start again.
func terminated(a *Analysis, e *Evidence) {
	t, open := &a.timeline, false
	for _, event := range t.events {
		// A stop stays open until some member starts. The two kinds of start come first among the kinds.
		open = event.kind == stopping || open && event.kind > restarted
	}
	if open && !t.endsInShutdown() && !a.isHealthy() {
		e.quote(t.stopLine)
		for _, writer := range a.hit("shutdown").writers {
			e.blame(a.roster.nameOf(writer))
		}
	}
}

func terminatedAgain(a *Analysis, e *Evidence) {
	const minShutdowns = 3
	if a.hit("shutdown").count >= minShutdowns {
		restartLoop(a, e)
		if e.Lines != nil {
			e.quote(a.timeline.stopLine)
		}
	}
}
