package slideshow

import (
	"encoding/base64"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/curve"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/playback/stepper"
	"github.com/etcdscope/etcdscope/web/internal/slide"
	"github.com/etcdscope/etcdscope/web/wire"
)

// slideBytesMost limits a slide, which every student receives several times a second.
const slideBytesMost = 32 << 10

// slidePrefix begins no selection.
const slidePrefix = "~"

// Encode returns a slide in the form that a wire.Moment carries in place of its selection. A Moment cannot gain a field
// without breaking stored classes, and a page that knows no slides reads this as "nothing is selected".
func Encode(s slide.Slide) string {
	for {
		data, _ := msgpack.Marshal(&s) // It holds only texts and numbers.
		text := slidePrefix + base64.RawStdEncoding.EncodeToString(data)
		switch {
		case len(text) <= slideBytesMost:
			return text
		case len(s.Output) > 0:
			s.Output = s.Output[(len(s.Output)+1)/2:]
		default:
			s = slide.Slide{Step: s.Step, Steps: s.Steps, Phase: slide.Played, View: registry.All[0].ID,
				Caption: tr.T("That is too large to send to the class.")}
		}
	}
}

func decode(text string) (s slide.Slide, ok bool) {
	encoded, found := strings.CutPrefix(text, slidePrefix)
	if !found || len(text) > slideBytesMost {
		return s, false
	}
	data, err := base64.RawStdEncoding.DecodeString(encoded)
	if err == nil {
		err = wire.Decode(data, &s)
	}
	return s, err == nil
}

// Follower shows a teacher's slides on a student's player.
type Follower struct {
	Player *player.Player

	slide slide.Slide
	swept string // the link for which the curve has been computed
	sweep *Walkthrough
}

// Take shows the slide that Encode has made, and reports false for any other text.
func (f *Follower) Take(encoded string) bool {
	s, ok := decode(encoded)
	words := strings.Fields(s.View)
	if !ok || len(words) == 0 {
		return false
	}

	p := f.Player
	view, options := figurescript.ViewNamed(words[0]), words[1:]
	changed := view != p.View || !slices.Equal(options, p.Options) || s.Origin != f.slide.Origin
	if changed && p.Show(view, options) != nil {
		return false
	}
	p.Since = min(max(sim.Time(s.Since), 0), player.Horizon)
	p.Origin = min(max(sim.Time(s.Origin), 0), player.Horizon)
	f.slide = s
	return true
}

// Work computes a slice of a curve's other runs, which the teacher's commands do not hold. It reports whether there is
// more to do.
func (f *Follower) Work() bool {
	if !isCurve(f.Player) {
		return false
	}
	if f.swept != f.slide.Sweep {
		f.swept = f.slide.Sweep
		f.beginSweep()
	}
	if f.sweep == nil {
		return false
	}

	other := f.sweep.player
	other.Pass(0)
	if other.Job == nil && isCurve(other) {
		*f.Player.Model().(*curve.Model) = *other.Model().(*curve.Model)
	}
	return other.Job != nil
}

// beginSweep keeps the runs that it has if only a slider has moved.
func (f *Follower) beginSweep() {
	packed, _, _ := strings.Cut(f.swept, "&")
	link, err := walkthrough.ParseLink(f.swept)
	if err != nil || f.sweep == nil || f.sweep.packed != packed {
		f.sweep, _ = Open(player.New(), f.swept, func() {}) // Without it, the view says that it has nothing to show.
		return
	}

	sliders := f.sweep.player.Controls
	sliders.Reset()
	for i, position := range link.Choices[:min(len(link.Choices), len(sliders))] {
		sliders.Choose(sliders[i].Name, position)
	}
	f.sweep.Stepper.Open(stepper.Place{}, f.sweep.script.Start())
}

// Page describes the slide that is shown, in the view that the student has.
func (f *Follower) Page() *slide.Page {
	page := &slide.Page{Slide: f.slide, Following: true, Right: -1}
	page.Slide.View = viewOf(f.Player)
	if f.slide.Question != nil {
		page.Correct = f.slide.Question.Correct
	}
	return page
}
