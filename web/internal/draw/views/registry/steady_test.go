package registry_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/scene"
)

// The simulator's stage in windows of 390×664, 1366×650 and 1440×900.
var (
	phoneStage  = scene.Size{W: 390, H: 392}
	laptopStage = scene.Size{W: 1005, H: 511}
	deskStage   = scene.Size{W: 1079, H: 749}
	stages      = []scene.Size{phoneStage, laptopStage, deskStage}
)

// openSimulator opens the Cluster view as the page does, with its sliders, and lets n1 lead a new cluster.
func openSimulator(t *testing.T, members int) *user {
	t.Helper()
	u := &user{t: t, engine: engine.New(panels.Views()), wholePage: true}
	u.run(fmt.Sprintf("config preset=etcd members=%d clients=3\ntimeout n1\nrun 1s\nput image v2\nrun 1s", members))
	return u
}

// drawAfter draws the next picture of a stage, as the page does.
func (u *user) drawAfter(previous *picture.Picture, size scene.Size) *picture.Picture {
	u.t.Helper()
	m, err := registry.Decode(u.frame)
	if err != nil {
		u.t.Fatal(err)
	}
	return registry.Draw(m, u.frame, size, previous)
}

// placesOf returns where the members and the clients are drawn.
func placesOf(p *picture.Picture) map[string]scene.Point {
	places := map[string]scene.Point{}
	for _, s := range p.Shapes {
		if strings.HasPrefix(s.Class, "member ") || strings.HasPrefix(s.Class, "client ") {
			places[s.ID] = scene.Point{X: s.At.X * p.Scale, Y: s.At.Y * p.Scale}
		}
	}
	return places
}

func TestMembersKeepTheirPlacesDuringFaults(t *testing.T) {
	for members, faults := range map[int]string{
		3: "split n1 | n2,n3;heal;split n1,n3,c1 | n2,c2;split n1 | n2 | n3;crash n2;heal",
		5: "split n1,n2 | n3,n4,n5;heal;split n3 | n1,n2,n4,n5;split n1,n5,c1 | n2,n3 | n4;crash n1;heal",
		9: "split n1,n2,n9 | n3,n4,n5,n6,n7,n8;heal",
	} {
		u := openSimulator(t, members)
		var want []map[string]scene.Point
		for _, size := range stages {
			want = append(want, placesOf(u.draw(size)))
		}
		for fault := range strings.SplitSeq(faults, ";") {
			u.run(fault + "\nrun 3s")
			for i, size := range stages {
				if got := placesOf(u.draw(size)); !maps.Equal(got, want[i]) {
					t.Errorf("%v, after %s: the machines are at %v, want %v", size, fault, got, want[i])
				}
			}
		}
	}
}

func TestMembersKeepTheirPlacesWhileTheStageIsLower(t *testing.T) {
	tablet := scene.Size{W: 820, H: 711}
	for _, members := range []int{3, 5} {
		u := openSimulator(t, members)
		for size, losses := range map[scene.Size][]float64{
			phoneStage: {-20, 26, 130}, laptopStage: {30, 80}, deskStage: {30, 80}, tablet: {30, 130},
		} {
			p := u.draw(size)
			want := placesOf(p)
			for _, loss := range append(losses, 0) {
				lower := scene.Size{W: size.W, H: size.H - loss}
				p = u.drawAfter(p, lower)
				checkLegible(t, p, lower)
				if got := placesOf(p); !maps.Equal(got, want) {
					t.Errorf("%v, %v lower: the machines are at %v, want %v", size, loss, got, want)
				}
			}
		}
	}
}

func TestMembersMoveRatherThanHide(t *testing.T) {
	u := openSimulator(t, 5)
	before := u.draw(deskStage)
	want := placesOf(before)
	half := scene.Size{W: deskStage.W, H: deskStage.H / 2}
	p := u.drawAfter(before, half)
	if bottom := p.Network.Bottom() * p.Scale; bottom > half.H {
		t.Errorf("the members reach down to %v", bottom)
	}
	if got := placesOf(u.drawAfter(p, deskStage)); !maps.Equal(got, want) {
		t.Errorf("the machines have returned to %v, want %v", got, want)
	}
}

func TestAPhoneShowsEveryMembersLog(t *testing.T) {
	const lowest = 340 // with a banner above the stage, or a long story below it
	for members, splits := range map[int][]string{
		3: {"split n1,n3 | n2", "split n1 | n2 | n3", "heal"},
		5: {"split n1,n3 | n2,n4,n5", "split n1 | n2,n3,n4,n5", "heal"},
	} {
		u := openSimulator(t, members)
		for _, split := range splits {
			u.run(split + "\nrun 3s")
			var p *picture.Picture
			for height := phoneStage.H + 40; height >= lowest; height -= 4 {
				size := scene.Size{W: phoneStage.W, H: height}
				p = u.drawAfter(p, size)
				for _, drawn := range []*picture.Picture{p, u.draw(size)} {
					checkRowsAreAbove(t, drawn, members, height)
				}
			}
		}
	}
}

func checkRowsAreAbove(t *testing.T, p *picture.Picture, members int, bottom float64) {
	t.Helper()
	for i := 1; i <= members; i++ {
		row := shapeOf(p, fmt.Sprint("row n", i))
		name := labelsOf(&picture.Picture{Shapes: []scene.Shape{*row}})[0]
		if end := (name.box.Y + name.box.H) * p.Scale; end > bottom {
			t.Errorf("of %d members, %s has its row at %.0f on a stage of %v", members, name.text, end, bottom)
		}
	}
}
