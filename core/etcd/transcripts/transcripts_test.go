// Package transcripts_test runs the transcripts of core/etcd. Inside that package, these tests would make Go compile
// the whole simulator a second time, against the package's test build.
package transcripts_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/runner/document"
)

// TestTranscripts shows what a member does and in which order, as a person at the page would see it.
func TestTranscripts(t *testing.T) { document.Walk(t, "../testdata/runs") }
