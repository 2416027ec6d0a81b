package registry_test

import (
	"math"
	"regexp"
	"strconv"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/views/latency"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
)

// millis returns the duration that is shown after a text.
func (u *user) millis(after string) float64 {
	u.t.Helper()
	match := regexp.MustCompile(after + ` ([\d.]+) (ms|µs)`).FindStringSubmatch(u.shown())
	if match == nil {
		u.t.Fatalf("no duration follows %q in: %s", after, u.shown())
	}
	n, _ := strconv.ParseFloat(match[1], 64)
	if match[2] == "µs" {
		return n / 1000
	}
	return n
}

func TestTheLatencyStepsAddUpToTheMeanThatIsShown(t *testing.T) {
	for _, load := range []string{"load 200/s", "load 200/s --endpoint n1"} {
		u := open(t, "latency")
		u.run("timeout n1\nrun 1s\n" + load + "\nrun 3s")
		sum := 0.0
		for _, step := range []string{"client network", "CPU queue", "leader's disk", "for followers", "applying"} {
			sum += u.millis(step)
		}
		if mean := u.millis("total via the leader"); math.Abs(sum-mean) > 0.3 {
			t.Errorf("%s: the steps add up to %v ms, but the mean is %v ms", load, sum, mean)
		}
		if load == "load 200/s" && u.millis("total via a follower") < u.millis("p50") {
			t.Errorf("neither mean accounts for the p50 in: %s", u.shown())
		}
	}
}

func TestUnderLoadTheWriteThatIsShownIsTypical(t *testing.T) {
	u := open(t, "latency")
	u.run("timeout n1\nrun 1s\nload 1000/s")
	for range 3 {
		u.run("run 2500ms")
		decoded, err := registry.Decode(u.frame)
		m, ok := decoded.(*latency.Model)
		if !ok {
			t.Fatal(err)
		}
		if ratio := float64(m.Write.Took) / float64(m.P50); math.Abs(ratio-1) > 0.1 {
			t.Errorf("the write took %.2f times the median", ratio)
		}
	}
}
