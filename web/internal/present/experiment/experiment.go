// Package experiment plays the experiments of the first screen: a write, a crash and a partition.
//
// They are ordinary commands in an ordinary run. Play takes a link to the run and the visitor's press, computes the
// whole experiment, and returns its few scenes and the link to its end. It keeps nothing between presses, so the site's
// build can save the first ones, and the engine carries on from any of those without a visible seam.
package experiment

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/commentary"
	"github.com/etcdscope/etcdscope/web/internal/playback/firstrun"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/ui/firstscreen"
	"github.com/etcdscope/etcdscope/web/link"
)

// The presses. Crash, Split and Restart may be followed by a space and a member. Without one, the first two are about
// the leader, and Restart is about every member that is down.
const (
	Write   = "write"
	Crash   = "crash"
	Split   = "split"
	Heal    = "heal"
	Restart = "restart"
)

const (
	key     = "replicas"
	members = 3
	seed    = 4 // n1 wins the first election

	// pause is the time between two experiments, which keeps them apart on the simulator's timeline.
	pause = sim.Second
)

// Episode is an experiment from a press to its verdict.
type Episode struct {
	Scenes []firstscreen.Scene
	Link   string // to the instant of the last scene, at which the clock stops
}

// Presses returns what the visitor can do next: with the buttons, and in the picture.
func (e *Episode) Presses() (buttons, inPicture []string) {
	last := e.Scenes[len(e.Scenes)-1]
	for _, b := range last.Buttons {
		buttons = append(buttons, b.Press)
	}
	for _, m := range last.Members {
		inPicture = append(inPicture, m.Click.Press, Split+" "+m.Name)
	}
	return buttons, inPicture
}

// Play carries out a press at the end of a link's run. Without a link it begins the run, and ignores the press.
func Play(fragment, press string) (Episode, error) {
	return Observe(fragment, press, func(*world.World) {})
}

// Observe is Play for the narrator's audit. It calls a function at each scene, once its sentences have been worded.
func Observe(fragment, press string, observe func(*world.World)) (Episode, error) {
	d := &director{play: player.New(), observe: observe}
	if fragment == "" {
		d.begin()
	} else {
		d.resume(fragment)
		d.carryOut(press)
	}
	if d.err != nil {
		return Episode{}, d.err
	}

	l := player.LinkOf(d.w().Config(), d.w().Tape())
	l.At = d.w().Now()
	if isolated(d.w()) == 0 { // The simulator then plays on, unless a partition is waiting for the visitor.
		l.Plays, l.From = true, l.At
	}
	d.play.Stamp(&l)
	text, err := link.Encode(l)
	return Episode{Scenes: d.finish(), Link: text}, err
}

// begin sets up the cluster, with two writes in its logs.
func (d *director) begin() {
	cfg := config.Default()
	cfg.Members = members
	cfg.Clients = 2
	cfg.Seed = seed
	d.err = d.play.Begin(cfg, nil)
	d.follow(isSettled)
	for _, command := range firstrun.FirstScreen {
		d.do("%s", command)
		d.follow(commentary.Write{Client: commentary.Visitor}.IsOver)
		d.follow(isSettled)
	}
	if d.err == nil {
		d.since = d.w().Now()
		d.show(commentary.Remark{Text: commentary.Standing(d.w())})
	}
}

func (d *director) resume(fragment string) {
	l, err := player.Decode(fragment)
	if err == nil {
		err = d.play.BeginLink(l)
	}
	if err != nil {
		d.err = err
		return
	}

	d.play.Run.Advance(l.At, math.MaxInt32)
	if len(d.w().Members()) != members || len(d.w().Clients()) < 2 {
		d.err = errors.New("the run is not that of the first screen")
	}
}

func (d *director) carryOut(press string) {
	if d.err != nil {
		return
	}
	verb, name, _ := strings.Cut(press, " ")
	target, _ := sim.ParseHost(name)
	if name != "" && !slices.Contains(hosts(), target) {
		d.err = fmt.Errorf("there is no member %q", name)
		return
	}

	if isolated(d.w()) == 0 { // The visitor has seen a partition at one instant, and acts on that.
		d.wait(pause)
	}
	d.since = d.w().Now()
	switch verb {
	case Write:
		d.write()
	case Crash:
		d.crash(target)
	case Split:
		d.split(target)
	case Heal:
		d.heal()
	case Restart:
		d.restart(target)
	default:
		d.err = fmt.Errorf("there is no experiment %q", press)
	}
}

func hosts() []sim.Host { return []sim.Host{sim.Member(1), sim.Member(2), sim.Member(3)} }
