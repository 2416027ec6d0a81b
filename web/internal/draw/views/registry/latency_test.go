package registry_test

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/views/latency"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/wire"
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

// latencyAfter opens the view only after a script has run. Otherwise it would hold on to a write from whichever frames
// happened to be drawn on the way.
func latencyAfter(t *testing.T, script string) *user {
	u := open(t, "quorum")
	u.run("config seed=1\ntimeout n1\nrun 1s\n" + script)
	u.send(wire.Action{Kind: wire.Panel, Text: "latency"})
	return u
}

func TestUnderLoadTheWriteThatIsShownIsTypical(t *testing.T) {
	for _, span := range []string{"2s", "3s", "4s"} {
		decoded, err := registry.Decode(latencyAfter(t, "load 1000/s\nrun "+span).frame)
		m, ok := decoded.(*latency.Model)
		if !ok {
			t.Fatal(err)
		}
		if ratio := float64(m.Write.Took) / float64(m.P50); math.Abs(ratio-1) > 0.1 {
			t.Errorf("after %s, the write took %.2f times the median", span, ratio)
		}
	}
}

func TestUnderLoadTheWriteThatIsShownIsDated(t *testing.T) {
	u := latencyAfter(t, "put image v2\nrun 1s")
	u.run("load 100/s\nrun 1ms")
	u.sees("Your write, sent at 1.")
	u.run("run 500ms")
	u.sees("A sample write, sent to n2 at 2.", "For recent writes, p50")

	u = latencyAfter(t, "load 5000/s\nrun 3800ms")
	u.sees("A sample write, sent to n2 at 4.")
	if spoken := u.draw(desktop).Text; strings.Count(spoken, "p50") != 1 {
		t.Errorf("a screen reader says: %s", spoken)
	}
}
