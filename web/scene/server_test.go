package scene

import "testing"

func TestASmallRingSaysWhatItIsIfThereIsRoom(t *testing.T) {
	for width, want := range map[float64]string{150: "API server a1, rv 29", 80: "a1 rv 29"} {
		if got := serverTitle("a1", "rv 29", width); got != want {
			t.Errorf("in %v px, the title is %q, want %q", width, got, want)
		}
	}
}
