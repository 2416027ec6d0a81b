package kubectl

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
	"github.com/etcdscope/etcdscope/internal/testkit/recording"
)

// recordings are all of testdata.
func recordings(t *testing.T, f func(t *testing.T, lines []recording.Line)) {
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal("no recordings", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			lines, err := recording.Read(string(text))
			if err != nil {
				t.Fatal(err)
			}
			f(t, lines)
		})
	}
}

// TestEnds carries out each line at our API server: all of them end.
func TestEnds(t *testing.T) {
	recordings(t, func(t *testing.T, lines []recording.Line) {
		c := kubetest.New(1)
		c.Start()
		c.Advance(5 * sim.Second)
		for i := range lines {
			r := run(c, &lines[i])
			if !lines[i].Interrupt && !r.Done() {
				t.Errorf("%s: it goes on", lines[i].Command)
			}
		}
	})
}
