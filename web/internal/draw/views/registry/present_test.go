package registry_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// projectors has the stage's sizes in Present at 1920 × 1080, 1280 × 720 and 1024 × 768, each without and with the
// bar of a class, and the smallest text that each may have in pixels.
var projectors = map[scene.Size]float64{
	{W: 1920, H: 875}: 22, {W: 1920, H: 800}: 22,
	{W: 1280, H: 573}: 14.5, {W: 1280, H: 520}: 14.5,
	{W: 1024, H: 620}: 12, {W: 1024, H: 570}: 12,

	{W: 1430, H: 873}: 22, {W: 763, H: 619}: 12, // beside the text of a puzzle
}

// checkProjected fails if the current view scrolls in Present, or cannot be read from the back row.
func checkProjected(u *user) {
	u.t.Helper()
	u.frame.Story.Presenting = true
	for size, least := range projectors {
		if len(u.frame.Members) > 5 && (u.frame.View == "latency" || u.frame.View == "sequence") {
			least = max(12, 0.8*least) // Every member adds a row, or several arrows.
		}
		p := u.draw(size)
		checkLegible(u.t, p, size)
		if 12*p.Scale < least || p.Size.H*p.Scale > size.H+1 {
			u.t.Errorf("%s at %v: text is %.1f px, and the picture is %.0f px tall", u.frame.View, size, 12*p.Scale,
				p.Size.H*p.Scale)
		}
	}
}

func TestEveryViewFitsAProjector(t *testing.T) {
	const writes = "put /app/image v1\nrun 1s\nput /app/size S\nrun 1s\n"
	const watches = "watch --prefix /app/ --client c2\nwatch /app/size --client c2\n"
	const deployment = "controlplane start\nrun 2s\nkubectl create deployment web --image=nginx --replicas=6\nrun 5s\n"
	for members, split := range map[int]string{3: "split n1 | n2,n3\nrun 5s", 5: "split n1,n2 | n3,n4,n5\nrun 5s"} {
		scripts := map[string]string{
			"writes":     watches + writes,
			"busy":       deployment + watches + "lease grant 60\n" + writes + "load 100/s\nrun 2s",
			"partition":  writes + split,
			"kubernetes": deployment,
			"outage":     deployment + split,
			"full": "load 200/s --val-size 80000 --key-space-size 20\nrun until n1.alarms > 0 within 1m\n" +
				"load off\nrun 2s",
		}
		for name, script := range scripts {
			t.Run(fmt.Sprint(name, "-", members), func(t *testing.T) {
				t.Parallel()
				u := open(t, "cluster")
				u.run(fmt.Sprintf("config members=%d quota=16MiB seed=8\nrun until leader\n%s", members, script))
				for _, v := range registry.All {
					u.send(wire.Action{Kind: wire.Panel, Text: v.ID})
					checkProjected(u)
					for _, spot := range u.draw(desktop).Spots {
						if spot.ID == "scope 0" { // It leads to the rest of the view.
							u.perform(spot.Action)
							checkProjected(u)
						}
					}
					for _, spot := range u.draw(desktop).Spots {
						if strings.HasPrefix(spot.ID, "dashboard ") || strings.HasPrefix(spot.ID, "frequent ") {
							u.perform(spot.Action)
							checkProjected(u)
						}
					}
				}
			})
		}
	}
}
