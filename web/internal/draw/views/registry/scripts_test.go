package registry_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The example runs include disasters, membership changes and odd requests that no view was designed around.
func TestEveryViewIsLegibleInEveryExampleRun(t *testing.T) {
	files, err := filepath.Glob("../../../../../test/scripts/*.etcd")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no scripts: %v", err)
	}
	for _, file := range tier.Every(16, files) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			script, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			u := open(t, "quorum")
			u.send(wire.Action{Kind: wire.Do, Text: string(script)})
			end := u.frame.Playback.Now
			for _, at := range []int64{end, end * 2 / 3, end / 3} {
				u.send(wire.Action{Kind: wire.Seek, N: at})
				for _, v := range registry.All {
					u.send(wire.Action{Kind: wire.Panel, Text: v.ID})
					t.Run(v.ID, func(t *testing.T) {
						checkLegible(t, u.draw(sizes[1]), sizes[1])
						checkLegible(t, u.draw(desktop), desktop)
					})
				}
			}
		})
	}
}
