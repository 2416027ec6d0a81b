package text

import "testing"

func TestTimes(t *testing.T) {
	for _, c := range [][2]string{
		{Clock[int64](3_216_499), "3.216 s"}, {Clock[int64](125_007_000), "2:05.007"},
		{Clock[int64](3_725_007_000), "1:02:05.007"},

		{Span[int64](350), "350 µs"}, {Span[int64](1_500), "1.5 ms"}, {Span[int64](2_000), "2.0 ms"},
		{Span[int64](41_200), "41 ms"}, {Span[int64](-18_004), "-18 ms"}, {Span[int64](-350), "-350 µs"},
		{Span[int64](1_950_000), "1.9 s"}, {Span[int64](2_000_000), "2.0 s"}, {Span[int64](12_300_000), "12 s"},
		{Span[int64](119_000_000), "119 s"}, {Span[int64](596_000_000), "9 min 56 s"}, {Span[int64](300_000_000), "5 min"},
		{Span[int64](4_800_000_000), "1 h 20 min"},
	} {
		if c[0] != c[1] {
			t.Errorf("%q, want %q", c[0], c[1])
		}
	}
}
