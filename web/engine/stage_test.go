package engine

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// framesOf plays a link in real time for two seconds, starting at 4 s.
func framesOf(t *testing.T, fragment string) (frames []*wire.Frame) {
	t.Helper()
	p := newPlayer(t)
	open := wire.Action{Kind: wire.Open, Text: "#v=1&preset=etcd&seed=7&t=4000000" + fragment}
	if said, _ := p.arrives(open); said != "" {
		t.Fatal(said)
	}
	p.tick(0, wire.Action{Kind: wire.Speed, N: player.RealTime}, wire.Action{Kind: wire.Play})
	for range 2 * time.Second / frameInterval {
		p.clock = p.clock.Add(frameInterval)
		r, _ := p.engine.Tick(wire.Tick{Version: wire.Version, Elapsed: frameInterval.Microseconds()})
		frames = append(frames, r.Frame)
	}
	return frames
}

func TestAViewIsHeldOnlyWhileItCannotBeFollowed(t *testing.T) {
	const load, every, held = "&a=3000000+load+200/s", 40, 8
	for _, c := range []struct {
		name, fragment string
		want           int
	}{
		{"idle", "", every},
		{"light load", "&a=3000000+load+2/s", every},
		{"heavy load", load, held},
		{"slow messages", load + ";3000000+latency+n1+-+n2+400ms;3000000+latency+n1+-+n3+400ms", every},
		{"a log that has stopped", load + ";3000000+crash+n1;3000000+crash+n2;3000000+crash+n3", every},
		{"another view", "&panel=keys", held},
		{"a crash between two renewals", "&panel=keys&a=4620000+crash+n1", held + 1},
	} {
		renewed := 0
		for _, f := range framesOf(t, c.fragment) {
			if f.Model != nil {
				renewed++
			}
		}
		if renewed != c.want {
			t.Errorf("%s: the view was renewed in %d frames, want %d", c.name, renewed, c.want)
		}
	}
}

func TestTheLogGlidesOnlyWhileItCanBeRead(t *testing.T) {
	for rate, want := range map[string]bool{"2": true, "200": false} {
		frames, glides := framesOf(t, "&a=3000000+load+"+rate+"/s"), false
		f := frames[len(frames)-1]
		model, err := registry.Decode(f)
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range registry.Draw(model, f, scene.Size{W: 1300, H: 520}, nil).Shapes {
			glides = glides || strings.Contains(s.ID, " entry ") && strings.Contains(s.Class, "glide")
		}
		if glides != want {
			t.Errorf("at %s writes/s, the log glides: %v", rate, glides)
		}
	}
}
