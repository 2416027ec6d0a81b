package console

import "testing"

// TestSearchGoesBackThroughLines looks for lines that contain what was typed, each time the one before.
func TestSearchGoesBackThroughLines(t *testing.T) {
	var h History
	for _, line := range []string{"put a 1", "get a", "put b 2", "crash n1"} {
		h.Add(line)
	}
	at := "put"
	for _, want := range []string{"put b 2", "put a 1"} {
		line, ok := h.Search(at)
		if !ok || line != want {
			t.Fatalf("from %q the search came to %q, %v; want %q", at, line, ok, want)
		}
		at = line
	}
	if line, ok := h.Search(at); ok || line != at {
		t.Errorf("before the first there was %q", line)
	}
	if line, ok := h.Search("crash"); !ok || line != "crash n1" {
		t.Errorf("another search came to %q, %v", line, ok)
	}
}
