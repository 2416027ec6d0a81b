package sim

import "testing"

// TestProcessor holds that work waits for work, and that nanoseconds of sending add up to microseconds.
func TestProcessor(t *testing.T) {
	var p Processor
	begins := func(what string, now, want Time) {
		t.Helper()
		if got := p.Take(now, 0); got != want {
			t.Errorf("%s: work that comes at %v begins at %v, want %v", what, now, got, want)
		}
	}
	begins("free", 100, 100)
	p.Take(100, 30)
	begins("busy", 110, 130)
	p.Clear()
	begins("its process has ended", 110, 110)
	for range 4 {
		p.Charge(200, 700)
	}
	begins("after 2,800 ns of sending", 200, 202)
	p.Charge(200, 200)
	begins("after 3,000 ns", 200, 203)
}

// TestLine holds that what a machine sends leaves it one after the other, and a free line takes it at once.
func TestLine(t *testing.T) {
	var l Line
	for _, c := range []struct {
		now   Time
		bytes int
		want  Time
	}{{10, LineRate, 11}, {10, 2 * LineRate, 13}, {10, LineRate / 2, 13}, {10, LineRate / 2, 14}, {20, 0, 20}} {
		if got := l.Transmit(c.now, c.bytes); got != c.want {
			t.Errorf("%d bytes at %v have left at %v, want %v", c.bytes, c.now, got, c.want)
		}
	}
}

// TestIOPS holds that a limited disk is as fast as ever for a lone fsync, and lets the next one wait.
func TestIOPS(t *testing.T) {
	d := NewDisk(1, Member(1), Constant(Millisecond))
	d.IOPS = 100
	for _, c := range [][2]Time{{0, 1}, {1, 11}, {11, 21}, {50, 51}} {
		if got, _ := d.Sync(c[0]*Millisecond, 0); got != c[1]*Millisecond {
			t.Errorf("an fsync at %d ms is done at %v, want %d ms", c[0], got, c[1])
		}
	}
}
