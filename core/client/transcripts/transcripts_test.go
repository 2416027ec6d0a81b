// Package transcripts_test runs the transcripts of core/client. Inside that package, these tests would make Go compile
// the whole simulator a second time, against the package's test build.
package transcripts_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/runner/document"
)

// TestTranscripts shows what a client does and what it receives.
func TestTranscripts(t *testing.T) { document.Walk(t, "../testdata") }
