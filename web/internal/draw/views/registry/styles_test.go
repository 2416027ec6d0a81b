package registry_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// A rule for another component would also apply to a shape with the same class, and could hide it.
func TestShapesShareNoClassWithOtherComponents(t *testing.T) {
	sheets, err := filepath.Glob("../../../../../static/styles/*.css")
	if err != nil || len(sheets) == 0 {
		t.Fatalf("found no style sheets: %v", err)
	}
	owners, selector := map[string]string{}, regexp.MustCompile(`(?m)^\s*\.([a-z-]+)(,| \{)$`)
	for _, sheet := range sheets {
		css, err := os.ReadFile(sheet)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range selector.FindAllStringSubmatch(string(css), -1) {
			if name := filepath.Base(sheet); name != "stage.css" { // It styles the shapes themselves.
				owners[m[1]] = name
			}
		}
	}
	for _, s := range readStates(t) {
		if s.view != "cluster" { // The other views' shapes get their classes from package picture.
			continue
		}
		u := open(t, s.view)
		u.run(s.script)
		for _, shape := range u.draw(desktop).Shapes {
			for class := range strings.FieldsSeq(shape.Class) {
				if owners[class] != "" {
					t.Errorf("the shape %q has the class %q, which %s styles", shape.ID, class, owners[class])
				}
			}
		}
	}
}
