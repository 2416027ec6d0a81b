package walkthrough

import (
	"reflect"
	"strings"
	"testing"
)

// Python's zlib made this link. It has to open in every release.
const linkV1 = "#walkthrough=1.eJwrLkktUAh-uGttAVdyUWJxhkKeIQBS-QfC"

func TestLinks(t *testing.T) {
	want := Link{Script: "step Sập\ncrash n1", Step: 1, Choices: []int{0, 3}, Present: true}
	old := want
	old.Script = "config preset=article version=3.6 tcp-backoff=false\n" + want.Script
	for fragment, want := range map[string]Link{
		want.Fragment(): want,
		linkV1 + "&step=1&choices=0.3&present&later=1": old,
	} {
		if got, err := ParseLink(fragment); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v, %v", fragment, got, err)
		}
	}
}

func TestALinkOpensWholeOrNotAtAll(t *testing.T) {
	bad := map[string]string{
		strings.Replace(linkV1, "=1.", "=3.", 1):              "newer version",
		strings.Replace(linkV1, "=1.", "=2.", 1):              "damaged",
		Link{Script: strings.Repeat("x", 1<<20+1)}.Fragment(): "at most",
	}
	for end := len(Prefix); end < len(linkV1); end++ {
		bad[linkV1[:end]] = "incomplete"
	}
	for fragment, want := range bad {
		if _, err := ParseLink(fragment); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s: %v", fragment, err)
		}
	}
}
