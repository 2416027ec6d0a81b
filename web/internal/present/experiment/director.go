package experiment

import (
	"fmt"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/commentary"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/ui/firstscreen"
)

// patience is the longest that an experiment waits for anything. It covers a client's timeout, or several elections.
const patience = 15 * sim.Second

// director gives an experiment's commands, and takes its scenes. After an error, it gives none and lets no time pass.
type director struct {
	play    *player.Player
	observe func(*world.World)
	err     error

	deed, question string
	since          sim.Time          // earlier writes are not part of the experiment
	counted        *commentary.Write // the write whose copies the scenes count, if any
	scenes         []firstscreen.Scene
}

func (d *director) w() *world.World { return d.play.Run.World() }

// do gives a command.
func (d *director) do(format string, args ...any) {
	if d.err != nil {
		return
	}
	command, err := script.Parse(fmt.Sprintf(format, args...))
	if err == nil {
		err = d.play.Run.Do(command)
	}
	d.err = err
}

func (d *director) wait(span sim.Time) { d.play.Run.Advance(d.w().Now()+span, math.MaxInt32) }

// follow lets time pass until a condition holds. It takes a scene the first time that each topic has something to say.
// It always stops at the end of an instant, because that is where a link leads.
func (d *director) follow(done func(*world.World) bool, topics ...commentary.Topic) {
	if d.err != nil {
		return
	}
	limit := d.w().Now() + patience
	for next := d.w().Now(); next <= limit; next, _ = d.w().NextTurn() {
		d.play.Run.Advance(next, math.MaxInt32)
		topics = slices.DeleteFunc(topics, func(topic commentary.Topic) bool { return d.show(topic(d.w())) })
		if _, goesOn := d.w().NextTurn(); !goesOn || done(d.w()) {
			return
		}
	}
}

// show takes a scene of this instant, unless the remark is empty. It reports whether it did.
func (d *director) show(remark commentary.Remark) bool {
	if remark.Text.IsZero() {
		return false
	}
	d.take(firstscreen.Scene{Heading: d.question}, remark)
	return true
}

// conclude takes the last scene.
func (d *director) conclude(c commentary.Conclusion, lesson string) {
	scene := firstscreen.Scene{Heading: c.Heading.String(), Lesson: lesson}
	for _, line := range c.Findings {
		scene.Findings = append(scene.Findings,
			firstscreen.Finding{Text: line.Text.String(), Detail: line.Detail.String(), Tone: line.Tone})
	}
	d.counted = nil
	d.take(scene, commentary.Remark{Text: commentary.Standing(d.w())})
}

// take adds a remark and the picture to a scene.
func (d *director) take(scene firstscreen.Scene, remark commentary.Remark) {
	w := d.w()
	scene.Deed, scene.Caption = d.deed, remark.Text.String()
	scene.Members, scene.Clients = membersOf(w, d.since), clientsOf(w, d.since)
	scene.Messages = messagesOf(w, remark.Messages)
	if h := isolated(w); h != 0 {
		scene.Isolated = h.String()
	}
	if d.counted != nil {
		scene.Copies = &firstscreen.Copies{Have: d.counted.Copies(w), Need: commentary.Majority}
	}
	d.scenes = append(d.scenes, scene)
	d.observe(w)
}

// finish returns the scenes. They all have the buttons that apply at the end, because a press skips to there.
func (d *director) finish() []firstscreen.Scene {
	for i := range d.scenes {
		scene := &d.scenes[i]
		scene.Step, scene.Steps = i+1, len(d.scenes)
		scene.Buttons = buttonsOf(d.w(), scene.Step == scene.Steps)
	}
	return d.scenes
}
