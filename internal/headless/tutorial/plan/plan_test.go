package plan

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// What the rules decide is tested by running pages, in the tutorial package.

func TestTheManualDescribesEveryRule(t *testing.T) {
	manual, err := os.ReadFile("../../../../docs/runnable.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rules {
		if !strings.Contains(string(manual), "`"+r.name+"`") {
			t.Errorf("docs/runnable.md does not name the rule %s", r.name)
		}
	}
}

func TestSimulatorFlagsAreAllListed(t *testing.T) {
	for _, file := range []string{"etcdctl.go", "etcdctlrest.go"} {
		source, err := os.ReadFile("../../../../core/cobra/" + file)
		own := regexp.MustCompile(`Name: "([\w-]+)"[^{}]*Own: true`).FindAllStringSubmatch(string(source), -1)
		if err != nil || own == nil {
			t.Fatalf("%s has no flags of the simulator's: %v", file, err)
		}
		for _, m := range own {
			if !slices.Contains(simulatorFlags, m[1]) {
				t.Errorf("--%s is missing", m[1])
			}
		}
	}
}

func TestIsSlip(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"ENDPOINT", "ENDPOINTS"}: true, {"/bakups", "/backups"}: true, {"TOKNE", "TOKEN"}: true, {"stora", "store"}: true,
		{"HOST", "PORT"}: false, {"etcd1", "etcd2"}: false, {"HOST_A", "HOST_B"}: false, {"IP", "ID"}: false,
		{"NAME", "NAME"}: false, {"NODE", "NODE1"}: false,
	} {
		if isSlip(pair[0], pair[1]) != want {
			t.Errorf("%v: want %v", pair, want)
		}
	}
}

// A reader may run blocks in any order and edit them, and the plan is shared by all of those runs.
func TestEditingABlockLeavesThePlanAsItIs(t *testing.T) {
	p, err := Read(Page{Sources: []Source{{Text: "E=etcdctl"}, {Text: "etcdctl get a"}}})
	if err != nil {
		t.Fatal(err)
	}
	p.Edited(1, "E=echo")
	steps, _ := p.Edited(1, "$E watch a")
	if !steps[0].Endless {
		t.Errorf("it runs %v", steps[0].Calls)
	}
}
