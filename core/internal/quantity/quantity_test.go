package quantity

import (
	"errors"
	"testing"
)

// test/kube compares this package with Kubernetes' own parser.

func TestCanonicalForm(t *testing.T) {
	for text, want := range map[string]string{"0.1": "100m", "1000m": "1", "1.5Gi": "1536Mi", "1024Mi": "1Gi", "0Gi": "0",
		"0.5Ki": "512", "0.1Ki": "102400m", "12000000": "12M", "12e6": "12e6", "1.5e3": "1500", "-0.5": "-500m",
		"0.0000000001": "1n"} {
		if q, err := Parse(text); err != nil || q.String() != want {
			t.Errorf("%s: got %v, %v, want %s", text, q, err, want)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]error{"": errFormat, "1GB": errFormat, "1 Gi": errFormat, "1.2.3": errFormat,
		"1K": errSuffix, "1mi": errSuffix, "1e": errSuffix, "1e999999999": errNumber} {
		if _, err := Parse(text); !errors.Is(err, want) {
			t.Errorf("%q: got %v, want %v", text, err, want)
		}
	}
}
