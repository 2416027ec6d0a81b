package frontend

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"testing"
)

// The type checker trusts the typedef in constants.js, so a name that Go does not define would be silently undefined.
func TestTheScriptsDeclareTheClassConstantsThatGoDefines(t *testing.T) {
	source, err := os.ReadFile("../../../static/class/constants.js")
	if err != nil {
		t.Fatal(err)
	}
	var declared []string
	quoted := regexp.MustCompile(`'(\w+)'`)
	for _, property := range regexp.MustCompile(`@property \{(.*)\} (\w+)`).FindAllStringSubmatch(string(source), -1) {
		name := property[2]
		declared = append(declared, name)
		for _, key := range quoted.FindAllStringSubmatch(property[1], -1) {
			declared = append(declared, name+"."+key[1])
		}
	}

	var constants map[string]any
	if err := json.Unmarshal([]byte(literal(ClassConstants())), &constants); err != nil {
		t.Fatal(err)
	}
	var defined []string
	for name, value := range constants {
		defined = append(defined, name)
		record, _ := value.(map[string]any) // A plain value has no keys.
		for key := range record {
			defined = append(defined, name+"."+key)
		}
	}

	slices.Sort(declared)
	slices.Sort(defined)
	if !slices.Equal(declared, defined) {
		t.Errorf("constants.js declares\n%v\nand Go defines\n%v", declared, defined)
	}
}
