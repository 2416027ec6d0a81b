//go:build measure

package browser

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// editTime types a command into the selected step, and resolves to the ms until the frame that shows its result.
const editTime = `new Promise(resolve => {
	const preview = document.getElementById('preview'), prompt = document.getElementById('prompt');
	const before = preview.dataset.run, began = performance.now();
	prompt.value = 'put replicas ' + Math.floor(began);
	prompt.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
	const look = () => %s ? setTimeout(() => resolve(performance.now() - began)) : requestAnimationFrame(look);
	requestAnimationFrame(look);
}).then(ms => { window.took = ms; }), window.took = 0`

// TestMeasureEditor times edits to a walkthrough of ten steps, and compares them with opening it.
func TestMeasureEditor(t *testing.T) {
	const rounds, target = 15, 200
	script := "config preset=etcd members=5"
	for _, command := range []string{"put image v1", "watch image --client c2", "crash n5",
		"load 100/s\nrun 2s\nload off",
		"restart n5", "split n1,n2 | n3,n4,n5", "heal", "put image v2", "compaction 3", "get image"} {
		script += "\nstep Next\n" + command + "\nsay At revision {revision}."
	}

	const lastCaption = `document.querySelector('#steps > :last-child mark')?.textContent`
	const allRan = "![undefined, window.revision].includes(" + lastCaption + ")"
	for _, c := range []struct {
		name string
		step int
		done string
	}{
		{"step 1, until the picture shows it", 1, "preview.dataset.run !== before"},
		{"step 10, until the picture shows it", 10, "preview.dataset.run !== before"},
		{"step 1, until all ten steps have run again", 1, allRan},
	} {
		s := openEditor(t, script, c.step, drive.Setting{RealTime: true, ReducedMotion: true})
		s.See("#steps > :last-child mark", "")
		opening := drive.Eval[float64](s.Page, "performance.now()")

		var times []float64
		for range rounds {
			drive.Eval[float64](s.Page, "window.revision = "+lastCaption+", "+fmt.Sprintf(editTime, c.done))
			s.Wait("the edit", "window.took > 0 && "+allRan)
			times = append(times, drive.Eval[float64](s.Page, "window.took"))
		}
		slices.Sort(times)
		median := times[rounds/2]
		t.Logf("%s: median %.0f ms, slowest %.0f ms, %.2f× opening the page",
			c.name, median, times[rounds-1], median/opening)
		if median > target {
			t.Errorf("the target is %d ms", target)
		}
	}
}
