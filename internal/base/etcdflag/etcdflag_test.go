package etcdflag

import "testing"

func TestOnlyWholeWordsAreInAList(t *testing.T) {
	const list = "peer-auto-tls auto-tls-x\n\tauto-tls v"
	for name, want := range map[string]bool{
		"peer-auto-tls": true, "auto-tls": true, "v": true, "tls": false, "peer": false, "": false, "auto-tls v": false,
	} {
		if got := in(list, name); got != want {
			t.Errorf("%q: got %v", name, got)
		}
	}
}
