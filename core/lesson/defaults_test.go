package lesson

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

func TestPinReachesEveryRunOfALesson(t *testing.T) {
	const former = "config " + string(script.FormerDefaults)
	for file, want := range map[string]string{
		"-- start --\n# Three.\nrun 1s":                  "-- start --\n" + former + "\n# Three.\nrun 1s",
		"-- start --\n[B] config seed=2":                 "-- start --\n[B] " + former + " seed=2",
		"-- start --\nconfig seed=2\n-- vary --\nconfig": "-- start --\n" + former + " seed=2\n-- vary --\n" + former,
		"no lesson": "no lesson",
	} {
		if got := Pin(file, script.FormerDefaults); got != want {
			t.Errorf("%q becomes %q, want %q", file, got, want)
		}
	}
}
