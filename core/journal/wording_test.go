package journal_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
)

// A kind of record that is added later must not bring its wording into the hash.
func TestNewKindsDoNotHashTheirText(t *testing.T) {
	hash := func(text string) uint64 {
		j := journal.New(10)
		j.Add(&journal.Record{Kind: 200, Text: text})
		j.Add(&journal.Record{Kind: journal.AtClient, Client: &client.Event{Kind: 200, Text: text}})
		return j.Hash()
	}
	if hash("lost its connection") != hash("was disconnected") {
		t.Error("the wording is part of the hash")
	}
}
