package tidy

import (
	"slices"
	"testing"
)

func TestPropertyTestsHaveAFixedSeed(t *testing.T) {
	const fixedSeed = "internal/testkit/fixedseed"
	for _, r := range rooms(t) {
		var imports []string
		for _, f := range r.files {
			if f.test {
				imports = append(imports, importsOf(f)...)
			}
		}
		if slices.Contains(imports, "pgregory.net/rapid") && !slices.Contains(imports, module+fixedSeed) {
			t.Errorf("%s uses rapid with a random seed: import %s", r.path, fixedSeed)
		}
	}
}
