package readings

import "testing"

func TestReturnedDescribesBinaryValues(t *testing.T) {
	for value, want := range map[string]string{
		"v2":            "v2",
		"trà\tđá\n":     "trà\tđá\n",
		"k8s\x00\n\x09": "6 B of binary data",
		"\xff\xfe":      "2 B of binary data",
	} {
		if got := Returned(value); got != want {
			t.Errorf("Returned(%q) = %q, want %q", value, got, want)
		}
	}
}
