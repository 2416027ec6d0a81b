package player

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
)

// StepStory returns the beats of the last step, and where a clicker stops in it. It needs TellStory.
func (p *Player) StepStory() ([]story.Beat, []story.Stop) {
	p.ReadStory()
	began, _ := p.lastStep()
	told := slices.DeleteFunc(slices.Clone(p.story.Beats()), func(b story.Beat) bool { return b.Ended().Turn <= began })
	return told, p.story.StopsBetween(began, story.PositionOf(p.Run.Head()))
}

// UpcomingStops returns the stops that would follow if time went on from the end of the run. It needs TellStory.
func (p *Player) UpcomingStops(most int) (stops []story.Stop) {
	scout := p.Run.Clone()
	ahead := p.copyStory()
	for range most {
		stop, told := ahead.Upcoming(scout)
		if !told {
			break
		}
		stops = append(stops, stop)
		for there := false; !there && scout.World().Broken() == nil; {
			there = scout.Advance(stop.At, Portion)
			ahead.Read(scout.Head())
		}
	}
	return stops
}
