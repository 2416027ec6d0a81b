package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestTheManualsMermaidExampleShowsItsScriptsFailover(t *testing.T) {
	page, err := os.ReadFile("../../../docs/cli.md")
	if err != nil {
		t.Fatal(err)
	}
	script := regexp.MustCompile("(?s)`failover.etcd`:\\s+```\\w*\n(.*?)```").FindSubmatch(page)
	command := regexp.MustCompile(`(?m)^etcdscope (export --as mermaid .*) failover.etcd`).FindSubmatch(page)
	if script == nil || command == nil {
		t.Fatal("the page has no such script, or no such example")
	}

	code, diagram, stderr := terminal(string(script[1]), append(strings.Fields(string(command[1])), "-")...)
	if code != ok || !strings.Contains(diagram, "crashed") || strings.Count(diagram, "became leader") != 2 {
		t.Errorf("exit code %d: %s%s", code, stderr, diagram)
	}
}
