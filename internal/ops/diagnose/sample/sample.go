// Package sample has inputs for people who want to try Diagnose and have no sick cluster at hand.
package sample

import (
	"embed"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Sample is an input with a known cause.
type Sample struct {
	Cause   string // the ID of its cause, and the name of its file
	Symptom string // marked for translation, like Source
	Source  string
}

// All lists the samples.
var All = [...]Sample{
	{"slow-disk", msg.Mark("Requests are slow"), msg.Mark("etcd's log and etcdctl")},
	{"quorum-lost", msg.Mark("kubectl hangs"), msg.Mark("one member's log")},
	{"no-space", msg.Mark("Nothing can be created"), msg.Mark("kubectl and etcdctl")},
	{"tls", msg.Mark("The API server won't start"), msg.Mark("the API server's log")},
	{"data-lost", msg.Mark("etcd crashes after a power cut"), msg.Mark("a panic")},
	{"address-changed", msg.Mark("k3s won't start after a move"), msg.Mark("k3s's journal")},
}

//go:embed *.txt
var files embed.FS

// Text returns what an operator would paste.
func (s Sample) Text() string {
	content, _ := files.ReadFile(s.Cause + ".txt") // It is embedded.
	return string(content)
}
