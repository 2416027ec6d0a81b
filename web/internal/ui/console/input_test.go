package console

import "testing"

func TestConsoleHistory(t *testing.T) {
	var c History
	for _, l := range []string{"a", "b", "b"} {
		c.Add(l)
	}
	for _, step := range []struct {
		by   int
		want string
	}{{-1, "b"}, {-1, "a"}, {-1, "a"}, {1, "b"}, {1, "draft"}, {1, "draft"}} {
		if got := c.Move(step.by, "draft"); got != step.want {
			t.Errorf("moved by %d to %q, want %q", step.by, got, step.want)
		}
	}
	for _, e := range []struct {
		lines []string
		want  string
	}{{nil, "cr"}, {[]string{"crash"}, "crash "}, {[]string{"put", "pause"}, "p"}} {
		if got := completed("cr", e.lines); got != e.want {
			t.Errorf("%v completed to %q, want %q", e.lines, got, e.want)
		}
	}
}
