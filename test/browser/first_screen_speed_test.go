//go:build measure

package browser

import (
	"net/http/httptest"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestFirstScreenBesideTheSimulator compares the first screen with a build whose home page is the whole simulator.
func TestFirstScreenBesideTheSimulator(t *testing.T) {
	if *baseline == "" {
		t.Skip("run make bench-first")
	}
	const (
		submit   = `press('#sheet [type=submit]'), `
		oldCrash = `press('[data-a^="do crash"]'), see('#canvas', 'down')`
		newCrash = `press('[data-press=crash]'), see('.fs-caption', 'n1, has crashed')`
	)
	timeOf := func(steps string) func(*testing.T, string) float64 {
		return func(t *testing.T, dir string) float64 { return secondsToUse(t, dir, "", steps) }
	}

	for _, c := range []struct {
		name         string
		old, current func(t *testing.T, dir string) float64
		rounds       int
		target       float64
	}{
		{"write", timeOf(`press('[data-a="op put"]'), ` + submit + `see('#canvas', 'replicas=5')`),
			timeOf(`press('[data-press=write]'), see('.fs-caption', 'You send')`), 5, 1},
		{"crash", timeOf(oldCrash), timeOf(newCrash), 5, 1},
		{"split", timeOf(`press('[data-a=splitter]'), press('#sheet [value=n3]'), ` + submit + `see('#canvas', 'no quorum')`),
			timeOf(`press('[data-press=split]'), see('.fs-caption', 'The network splits')`), 5, 1},
		{"second-press", timeOf(oldCrash + `, startClock, press('[data-a^="do crash"]'), see('#health', '1 of 3')`),
			timeOf(newCrash + `, startClock, press('[data-press=crash]'), see('.fs-caption', 'n2, has crashed')`), 3, 0.1},
		{"idle-cpu", untouchedCPU, untouchedCPU, 3, 0.25},
	} {
		t.Run(c.name, func(t *testing.T) {
			var old, current []float64
			for range c.rounds {
				t.Run("", func(t *testing.T) { old = append(old, c.old(t, *baseline)) })
				t.Run("", func(t *testing.T) { current = append(current, c.current(t, "../../dist")) })
			}
			ratio := quantile(current, 0.5) / quantile(old, 0.5)
			t.Logf("measure: %s: ratio %.3f (target %.2f); %.2f s against %.2f s", c.name, ratio, c.target, current, old)
			if ratio > c.target {
				t.Error("it misses its target")
			}
		})
	}
}

// untouchedCPU leaves a build's home page as a newcomer finds it.
func untouchedCPU(t *testing.T, dir string) float64 {
	server := httptest.NewServer(brotli(t, dir))
	t.Cleanup(server.Close)
	return cpuWhileIdle(chromium.Open(t, server.URL+"/", drive.Setting{RealTime: true, FirstVisit: true}))
}
