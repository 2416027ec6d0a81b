package yaml_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/yaml"
)

func ExampleParse() {
	pod, err := yaml.Parse("kind: Pod\nmetadata: {name: web}\n" +
		"spec:\n  containers:\n  - name: c\n    args: [yes, \"yes\"]\n")
	if err != nil {
		panic(err)
	}
	fmt.Println(pod.Compact())
	fmt.Print(yaml.Format(pod.Get("spec")))
	_, err = yaml.Parse("a: 1\nb: c: d")
	fmt.Println(err)
	// Output:
	// {"kind":"Pod","metadata":{"name":"web"},"spec":{"containers":[{"args":[true,"yes"],"name":"c"}]}}
	// containers:
	// - args:
	//   - true
	//   - "yes"
	//   name: c
	// yaml: line 2: mapping values are not allowed in this context
}

// TestParse has a line for each thing that is read; test/oracle/yaml compares with the library.
func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		"":                                       `null`,
		"--- # no\na: b # c\n...\n":              `{"a":"b"}`,
		"a:\n- 1\n- - 2\n  - x: 3\n    z:\n":     `{"a":[1,[2,{"x":3,"z":null}]]}`,
		"{a: [1, 'it''s', \"\\n\\u00e9\"], b: }": `{"a":[1,"it's","\né"],"b":null}`,
		"a: |\n  x\n   y\n\nb: >-\n  x\n  y\n\n  z\n": `{"a":"x\n y\n","b":"x y\nz"}`,
		"a: x\n  y\n\n  z": `{"a":"x y\nz"}`,
		"010: 0x1f":        `{"8":31}`,
		"a: 1.50":          `{"a":1.5}`,
		"a: &x {k: 1, m: 2}\nb: {<<: *x, k: 3}\nc: *x": `{"a":{"k":1,"m":2},"b":{"k":3,"m":2},"c":{"k":1,"m":2}}`,
		"[!!str 1, 1e3, 1e-7, 2026-01-01]":             `["1",1000,1e-7,"2026-01-01"]`,
	} {
		v, err := yaml.Parse(text)
		if err != nil || v.Compact() != want {
			t.Errorf("%q is %s, %v", text, v.Compact(), err)
		}
	}
}

func TestErrors(t *testing.T) {
	manyNodes := "a: &a [x,x,x,x,x,x,x,x,x]\n"
	for name := 'b'; name < 'k'; name++ {
		manyNodes += fmt.Sprintf("%c: &%c [%s]\n", name, name, strings.Repeat(fmt.Sprintf("*%c,", name-1), 9))
	}
	manyBytes := "a: &a " + strings.Repeat("x", 100_000) + "\nb: [" + strings.Repeat("*a,", 90) + "]"
	for text, want := range map[string]yaml.Error{
		"a: 1\n b: 2":             {Line: 2, Text: "mapping values are not allowed in this context"},
		"a: *x":                   {Text: "unknown anchor 'x' referenced"},
		"a: &x [*x]":              {Text: "anchor 'x' value contains itself"},
		`{1: a, "1": b}`:          {Text: `two keys are both "1" in JSON`},
		"a: .inf":                 {Text: "JSON has no number +Inf"},
		strings.Repeat("- ", 200): {Text: "exceeded max depth of 100"},
		manyNodes:                 {Text: "document contains excessive aliasing"},
		manyBytes:                 {Text: "document contains excessive aliasing"},
	} {
		_, err := yaml.Parse(text)
		if got, ok := errors.AsType[*yaml.Error](err); !ok || *got != want {
			t.Errorf("%.40q: got %v, want %v", text, err, &want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("a: [1, {b: c}]\nd: |\n  e")
	f.Fuzz(func(t *testing.T, text string) {
		v, err := yaml.Parse(text)
		if err != nil {
			return
		}
		if again, err := yaml.Parse(yaml.Format(v)); err != nil || !again.Equal(v) {
			t.Errorf("%q: %s is written as\n%s, and read as %s, %v", text, v.Compact(), yaml.Format(v), again.Compact(), err)
		}
	})
}
