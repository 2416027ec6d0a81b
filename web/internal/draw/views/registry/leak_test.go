package registry_test

import (
	"runtime"
	"testing"
	"weak"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Each picture is drawn from the one before it, so one stray pointer would keep all of them alive.
func TestAPictureDoesNotRetainEarlierFrames(t *testing.T) {
	for _, v := range registry.All {
		u := open(t, v.ID)
		u.run("run until leader\nwatch image\nload 20/s --update image")
		for host, lessonView := range map[string]string{"the page": "", "a lesson": v.ID} {
			if live := u.framesRetained(20, lessonView); live > 2 {
				t.Errorf("%s on %s: %d of 20 frames are still alive", v.ID, host, live)
			}
		}
	}
}

// framesRetained draws n frames as the stage does, and counts those that the last picture keeps alive.
func (u *user) framesRetained(n int, lessonView string) (live int) {
	var last *picture.Picture
	var frames []weak.Pointer[wire.Frame]
	for range n {
		u.run("run 10ms")
		u.frame.Lesson.View = lessonView
		model, err := registry.Decode(u.frame)
		if err != nil {
			u.t.Fatal(err)
		}
		last = registry.Draw(model, u.frame, desktop, last)
		frames = append(frames, weak.Make(u.frame))
	}

	runtime.GC()
	for _, f := range frames {
		if f.Value() != nil {
			live++
		}
	}
	runtime.KeepAlive(last)
	return live
}
