package compare_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/compare"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
)

func with(v compare.Variant, changes ...string) compare.Variant {
	for _, change := range changes {
		var err error
		if v, err = v.With(change); err != nil {
			panic(err)
		}
	}
	return v
}

func finished(list ...compare.Variant) *compare.Comparison {
	c, err := compare.New(list[0].Settled(), list...)
	if err != nil {
		panic(err)
	}
	for !c.Step() {
	}
	return c
}

func figure(c *compare.Comparison, name string) (values []int64) {
	for _, s := range c.Sides {
		for _, f := range s.Figures() {
			if f.Name == name {
				values = append(values, f.Value)
			}
		}
	}
	return values
}

func twoCrashes() compare.Variant {
	return with(compare.Variant{Config: config.Default()}, "at 6s put a 1 --endpoint n1", "at 1s crash n2",
		"at 2s crash n3")
}

func Example() {
	base := twoCrashes()
	fmt.Println(figure(finished(base, with(base, "members=5")), "Requests succeeded"))
	// Output: [0 1]
}

// TestWhereRunsPart: nothing differs before a change has its effect.
func TestWhereRunsPart(t *testing.T) {
	base := twoCrashes()
	for change, want := range map[string]sim.Time{"without 2": 2 * sim.Second, "at 2500ms restart n2": 2_500_000,
		"members=5": 0, "members=3": -1, "quota=1GiB": -1} {
		at, does := finished(base, with(base, change)).Differs()
		if does != (want >= 0) || does && at != want {
			t.Errorf("%s: they part at %v (%v), want %v", change, at, does, want)
		}
	}
	// These have equally many records.
	if at, _ := finished(with(base, "at 500ms put b 1"), with(base, "at 500ms put b 2")).Differs(); at != 500_000 {
		t.Errorf("with another value they differ from %v on", at)
	}
	if got := figure(finished(base, with(base, "members=1")), "Commands with no effect"); got[0] != 0 || got[1] != 2 {
		t.Errorf("crashes of members that are not there: %v", got)
	}
}

func TestSizes(t *testing.T) {
	c := finished(compare.Sizes(1)...)
	sent, mean := figure(c, "Messages sent"), figure(c, "Mean latency")
	if sent[0] >= sent[1] || sent[1] >= sent[2] || sent[2] >= sent[3] || mean[0] == 0 || mean[0] >= mean[1] {
		t.Errorf("messages %v, latency %v", sent, mean)
	}
}

// TestStop: sides that are stopped are compared over the same time.
func TestStop(t *testing.T) {
	c, err := compare.New(sim.Hour, compare.Sizes(1)...)
	if err != nil {
		t.Fatal(err)
	}
	for steps := 0; !c.Step(); steps++ {
		if steps == 60 {
			c.Stop()
		}
	}
	for _, s := range c.Sides {
		if now := s.Run.Head().Now(); !c.Cut || now != c.Until || now > 2*sim.Second {
			t.Errorf("%s is at %v, the comparison ends at %v", s.Name, now, c.Until)
		}
	}
}

func TestWhatIsNoChange(t *testing.T) {
	for change, want := range map[string]string{"": "expected a setting", "crash n1": "at 1s crash n1",
		"without 4": "expected a setting", "members=99": "members", "at soon heal": "is not a duration", "at": "duration"} {
		if _, err := twoCrashes().With(change); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", change, err, want)
		}
	}
}

// TestWhatIsLost: a write at a leader that is cut off is overwritten.
func TestWhatIsLost(t *testing.T) {
	base := with(compare.Variant{Config: config.Default()}, "at 0s timeout n3", "at 1001ms put a 1 --endpoint n3")
	c := finished(base, with(base, "at 1s split n3,c1 | n1,n2,c2", "at 4s heal"))
	if got := figure(c, "Log entries overwritten"); got[0] != 0 || got[1] != 1 {
		t.Errorf("overwritten: %v, want 0 and 1", got)
	}
}
