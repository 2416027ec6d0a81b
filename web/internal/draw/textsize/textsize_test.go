package textsize

import (
	"strings"
	"testing"
)

func TestFitNeverCutsANumberInTwo(t *testing.T) {
	font, seen := Font{Size: 12}, map[string]bool{}
	for width := range 150 {
		seen[font.Fit("steps down in 40.7 ms now", float64(width))] = true
	}
	for text := range seen {
		if strings.Contains(text, "4") && !strings.Contains(text, "40.7") {
			t.Errorf("the label reads %q", text)
		}
	}
	if !seen["steps down in…"] || !seen["steps down in 40.7…"] {
		t.Errorf("the labels are %v", seen)
	}
}

func TestWrapName(t *testing.T) {
	font := Font{Size: 10, Mono: true}
	width := font.Width("0123456789")
	for text, want := range map[string]string{
		"root":                       "root",
		"kube-apiserver-etcd-client": "kube-|apiserver-|…cd-client",
		"prefix /registry/":          "prefix|/registry/",
		"/registry/pods/":            "/registry/|pods/",
		"administrators":             "…istrators",
	} {
		if got := strings.Join(font.WrapName(text, width, 3), "|"); got != want {
			t.Errorf("%s is wrapped as %s, want %s", text, got, want)
		}
	}
}
