package jsonpath

import (
	"errors"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/json"
)

// core/kubectl's recordings and test/kube compare results with the real implementation.

func TestWorkIsBounded(t *testing.T) {
	v, err := json.Parse(strings.Repeat("[1,", 50) + "1" + strings.Repeat("]", 50))
	if err != nil {
		t.Fatal(err)
	}
	template, err := Parse("{" + strings.Repeat(".. ", 12) + "}")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := template.Find(v, true); !errors.Is(err, ErrTooLarge) {
		t.Errorf("got %v, want %v", err, ErrTooLarge)
	}
}

func FuzzTemplate(f *testing.F) {
	f.Add(`{range .a[?(@.b>=1)]}{['b','c']}{"\n"}{end}{..b}{.a[-1:]}`)
	v := json.Filled(`{"a":[{"b":1,"c":"x"},{"b":2}]}`)
	f.Fuzz(func(t *testing.T, source string) {
		template, err := Parse(source)
		if err != nil {
			return
		}
		_, strictErr := template.Find(v, false)
		if _, err := template.Find(v, true); err != nil && strictErr == nil && !strings.Contains(source, "?(") {
			t.Errorf("%q fails only when missing keys are allowed: %v", source, err)
		}
	})
}
