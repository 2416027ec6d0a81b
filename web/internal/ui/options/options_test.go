package options

import "testing"

// TestAnInstanceKnowsItsOwn takes names back out of ids, its own and another's.
func TestAnInstanceKnowsItsOwn(t *testing.T) {
	left, alone := Options{Name: "left"}, Options{}
	for _, c := range []struct {
		o        *Options
		id, want string
	}{
		{&left, "left-input", "input"}, {&left, "right-input", ""}, {&left, "input", ""}, {&left, "", ""},
		{&alone, "input", "input"}, {&alone, "", ""},
	} {
		if got := c.o.NameOf(c.id); got != c.want {
			t.Errorf("%q is %q of %q, want %q", c.id, got, c.o.Name, c.want)
		}
	}
	if a, b := left.StorageKey("theme"), alone.StorageKey("theme"); a != "etcdscope.left.theme" || b != "etcdscope.theme" {
		t.Errorf("remembered as %s and %s", a, b)
	}
}
