package view

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/observer"
)

// A command is on the timeline even if it fails, as a restore often does.
func TestTheTimelineDoesNotSayThatARestoreSucceeded(t *testing.T) {
	got := markLabel(&observer.Mark{Kind: mark.Fault, Text: "snapshot restore missing.db"})
	if got != "snapshot restore" {
		t.Errorf("the label is %q", got)
	}
}

func TestALabelSkipsTheVariablesBeforeACommand(t *testing.T) {
	got := markLabel(&observer.Mark{Kind: mark.Command, Text: "ETCDCTL_API=3 ETCDCTL_KEY=app.key kubectl get pods"})
	if got != "kubectl get" {
		t.Errorf("got %q", got)
	}
}
