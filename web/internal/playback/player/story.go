package player

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/pace"
	"github.com/etcdscope/etcdscope/web/wire"
)

// listedBeats is how many beats of a chapter the story lists.
const listedBeats = 24

// TellStory makes the player collect the run's beats from now on, for Story and the clicker.
func (p *Player) TellStory() { p.story = &story.Story{} }

// ReadStory takes in what has happened. A wrapper that moves the run itself calls it before the journal drops records.
func (p *Player) ReadStory() {
	if p.story != nil {
		p.story.Read(p.Run.Head())
	}
}

// copyStory returns the story to keep with a copy of the run, whose journal may be too short to tell it again.
func (p *Player) copyStory() *story.Story {
	if p.story == nil {
		return nil
	}
	p.ReadStory()
	return p.story.Clone()
}

// Story fills in the chapter of the moment that is shown. Commands up to the instant setupEnd are not the user's, so
// their chapters are untitled and list only what has happened from the instant shownFrom on. Story returns the ID of
// the message that the current beat is about, or 0.
func (p *Player) Story(s *wire.Story, setupEnd, shownFrom sim.Time) (message uint64) {
	w := p.Run.World()
	list, current := p.chapter()
	if len(list) > 0 && list[0].Chapter().At > setupEnd {
		s.Title = list[len(list)-1].Title().String()
		shownFrom = 0
	}

	stepBegan, _ := p.lastStep()
	superseded := story.Superseded(list, current)
	first := firstListed(superseded, current)
	for i := range list {
		b := list[i].Until(w.Turn())
		ofEarlierStep := p.Midway() && b.Ended().Turn <= stepBegan
		if superseded[i] || ofEarlierStep || b.Began().At < shownFrom {
			continue
		}
		if i > 0 && i < first {
			s.Omitted++
			continue
		}
		if i > current+listedBeats {
			break
		}

		line := lineOf(w, &b, b.Chapter().At)
		if i == current || i < current && b.Ended() == list[current].Began() {
			line.State = wire.Current
			s.Stale = w.Now()-b.Ended().At > pace.ElectionTimeout(w) && !p.scrubbed && p.glide == nil
			if m := b.Message(); m != nil && !s.Stale {
				message = m.ID
			}
			if b.Chapter().IsRequest() {
				p.announceRequest(s, &b, &line)
			}
		} else if i < current {
			line.State = wire.Done
		}
		s.Beats = append(s.Beats, line)
	}

	if stop := p.clicker.background; stop != nil && (p.glide != nil || stop.At == w.Now()) {
		return addBackground(w, s, &stop.Beat)
	}
	return message
}

// firstListed returns where the latest beats begin that fit in the list.
func firstListed(superseded []bool, current int) int {
	first := current
	for room := listedBeats; room > 0 && first > 0; {
		first--
		if !superseded[first] {
			room--
		}
	}
	return first
}

// announceRequest adapts the current beat of a real program's request to an audience that has been watching a terminal.
func (p *Player) announceRequest(s *wire.Story, b *story.Beat, line *wire.Beat) {
	const shownFor = 15 * sim.Second
	if p.Run.World().Now()-b.Ended().At < shownFor {
		s.Stale = false
	}

	wasTooFastToSee := p.Led == RealTime && b.Ended().At-b.Chapter().At < sim.Second
	if s.Presenting && wasTooFastToSee {
		line.Detail = s.Title // It names the key.
	}
}

// chapter returns the beats of the chapter that is shown, and which of them has begun last.
func (p *Player) chapter() (list []story.Beat, current int) {
	p.ReadStory()
	all, turn := p.story.Beats(), p.Run.World().Turn()
	current = sort.Search(len(all), func(i int) bool { return all[i].Began().Turn > turn }) - 1
	if current < 0 {
		return nil, 0
	}

	first, end := current, current+1
	for first > 0 && all[first-1].Chapter() == all[current].Chapter() {
		first--
	}
	for end < len(all) && all[end].Chapter() == all[current].Chapter() {
		end++
	}
	return all[first:end], current - first
}

// addBackground makes a heartbeat or a load's request the current beat. It belongs to no command, so it has no time.
func addBackground(w *world.World, s *wire.Story, b *story.Beat) (message uint64) {
	for i := range s.Beats {
		s.Beats[i].State = wire.Done
	}
	line := lineOf(w, b, 0)
	line.After = -1
	line.State = wire.Current
	s.Beats = append(s.Beats, line)
	s.Stale = false

	if m := b.Message(); m != nil {
		return m.ID
	}
	return 0
}

func lineOf(w *world.World, b *story.Beat, since sim.Time) wire.Beat {
	words := b.Line(w)
	return wire.Beat{Seq: b.Seq(), Record: b.Record(), After: int64(b.Began().At - since),
		Text: words.Text.String(), Detail: words.Detail.String(), Tone: words.Tone}
}

// ReplayBeat plays a beat again, starting from the one before it, and pauses.
func (p *Player) ReplayBeat(seq uint64) {
	p.halt()
	stops := p.story.Stops()
	i := slices.IndexFunc(stops, func(s story.Stop) bool { return s.Beat.Seq() >= seq })
	if i < 0 {
		return
	}

	from := stops[i].Beat.Began()
	if i > 0 && stops[i-1].Beat.Chapter() == stops[i].Beat.Chapter() {
		from = stops[i-1].Position
	}
	p.clicker.background = nil
	p.goTo(from)
	p.glideTo(stops[i].Position, stops[i].Beat.Onset())
}
