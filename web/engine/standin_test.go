package engine

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// visit opens a link in a browser that has a key, types some lines, and returns the output and the run's link.
func visit(key uint64, link string, lines ...string) (output, shared string) {
	e := New(panels.Views())
	send := func(actions ...wire.Action) {
		for range 20 {
			r, _ := e.Tick(wire.Tick{Version: wire.Version, Elapsed: 100_000, PasswordKey: [2]uint64{key}, Actions: actions})
			actions = nil
			for _, line := range r.Lines {
				output += line.Text + "\n"
			}
			if r.Link != "" {
				shared = r.Link
			}
		}
	}

	send(wire.Action{Kind: wire.Open, Text: link})
	for _, line := range lines {
		send(wire.Action{Kind: wire.Do, Text: line, Typed: true, AtOnce: true, Then: wire.UntilAnswered})
	}
	send(wire.Action{Kind: wire.Share})
	return output, shared
}

const (
	runningCluster = "#v=1&preset=etcd&version=3.7&tcp-backoff=true&t=3000000"
	loginFailure   = "invalid user ID or password"
	promptedPut    = "etcdctl --user root put image v1"
)

func TestATypedPasswordStaysOutOfTheRun(t *testing.T) {
	setup := []string{"etcdctl user add root", "hunter2", "hunter2", "etcdctl auth enable"}
	output, link := visit(1, runningCluster, setup...)
	if strings.Contains(output+link, "hunter2") || !strings.Contains(output, "Authentication Enabled") {
		t.Fatalf("%s\n%s", link, output)
	}
	if cmdtext.LinkHasPassword(link) {
		t.Error("sharing warns of a password that the link does not have")
	}
	if _, elsewhere := visit(2, runningCluster, setup...); standInOf(elsewhere) == standInOf(link) {
		t.Errorf("two browsers have the same stand-in, so a guess can be tested: %s", link)
	}

	for _, c := range []struct {
		name           string
		lines          []string
		works, isShown bool
	}{
		{"at the prompt", []string{promptedPut, "hunter2"}, true, false},
		{"a wrong one", []string{promptedPut, "hunter3"}, false, false},
		{"in a flag", []string{"etcdctl --user root:hunter2 put image v1"}, true, true},
		{"in a variable", []string{"P=hunter2", "etcdctl --user root:$P put image v1"}, true, true},
		{"both ways", []string{"etcdctl --user root:hunter2 get image", promptedPut, "hunter2"}, true, true},
	} {
		output, after := visit(1, link, c.lines...)
		if strings.Contains(output, "OK") != c.works || strings.Contains(output, loginFailure) == c.works {
			t.Errorf("%s, after a reload:\n%s", c.name, output)
		}
		if strings.Contains(after, "hunter") != c.isShown {
			t.Errorf("%s: the link is %s", c.name, after)
		}
	}
}

func TestAWordThatEqualsAPasswordDoesNotGiveItAway(t *testing.T) {
	output, link := visit(1, runningCluster, "etcdctl user add root", "root", "root", "etcdctl auth enable", promptedPut,
		"root")
	if !strings.Contains(output, "OK") || strings.Contains(link, "stand-in") || strings.Contains(link, "password+root") {
		t.Errorf("%s\n%s", link, output)
	}
}

func TestAWrittenPasswordWorksAtThePrompt(t *testing.T) {
	output, _ := visit(1, runningCluster, "etcdctl user add root:tulip", "etcdctl auth enable", promptedPut, "tulip")
	if !strings.Contains(output, "OK") {
		t.Error(output)
	}
}

func standInOf(link string) string {
	_, rest, _ := strings.Cut(link, "hidden-")
	standIn, _, _ := strings.Cut(rest, ";")
	return standIn
}
