package editor

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

func TestAStepThatRepeatsItselfIsNamedForAllItsSubjects(t *testing.T) {
	for commands, want := range map[string]string{
		"crash n1;crash n2;pause n3":          "Crash n1, n2",
		"pause n1;pause n3":                   "Freeze n1, n3",
		"resume n1;resume n3":                 "Resume n1, n3",
		"disk n1 stall;disk n2 stall":         "Stall the disks of n1, n2",
		"cut n1 > n2;cut n1 > n3":             "Cut 2 links",
		"mend n1 > n2;mend n1 > n3":           "Restore 2 links",
		"put a 1;put b 1;put a 2;put c 1":     "Write 3 keys",
		"del a;run 1s;del b":                  "Delete 2 keys",
		"put a 1;put a 2":                     "",
		"crash n1;pause n2":                   "",
		"disk n1 slow 2;disk n2 slow 2;get a": "",
	} {
		lines := walkthrough.Parse(strings.ReplaceAll(commands, ";", "\n")).Start().Lines
		if got := groupLabel(lines, Before{}); got != want {
			t.Errorf("%s: got %q, want %q", commands, got, want)
		}
	}
}
