package locale

import (
	"os"
	"strings"
	"testing"
)

// The npm package's types are published as they are written, so the build cannot fill the languages in.
func TestTheTypesOfTheElementNameEveryLanguage(t *testing.T) {
	types, err := os.ReadFile("../../../npm/index.d.ts")
	if err != nil {
		t.Fatal(err)
	}

	var codes []string
	for _, l := range Languages {
		codes = append(codes, "'"+l.Code+"'")
	}
	want := "setLang(language: " + strings.Join(codes, " | ") + ")"
	if !strings.Contains(string(types), want) {
		t.Errorf("npm/index.d.ts must declare %s", want)
	}
}
