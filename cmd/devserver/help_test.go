package main

import (
	"flag"
	"strings"
	"testing"
)

func TestHelpExamplesParse(t *testing.T) {
	if len(help.Examples) == 0 {
		t.Error("the help has no example")
	}
	flag.CommandLine.Init(help.Name, flag.ContinueOnError)
	for _, example := range help.Examples {
		args, found := strings.CutPrefix(example, "go run ./cmd/devserver")
		if err := flag.CommandLine.Parse(strings.Fields(args)); !found || err != nil || flag.NArg() != 0 {
			t.Errorf("%s: %d operands, %v", example, flag.NArg(), err)
		}
	}
}
