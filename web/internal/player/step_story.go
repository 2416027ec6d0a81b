package player

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/beats"
)

// StepStory returns the beats of the last step, and where a clicker stops in it. It needs TellStory.
func (p *Player) StepStory() ([]beats.Beat, []beats.Stop) {
	p.readStory()
	began, _ := p.lastStep()
	told := slices.DeleteFunc(slices.Clone(p.story.Beats()), func(b beats.Beat) bool { return b.Ended().Turn <= began })
	return told, p.story.StopsBetween(began, beats.PositionOf(p.Run.Head()))
}

// UpcomingStops returns the stops that would follow if time went on from the end of the run. It needs TellStory.
func (p *Player) UpcomingStops(most int) (stops []beats.Stop) {
	scout := p.Run.Clone()
	story := p.copyStory()
	for range most {
		stop, told := story.Upcoming(scout)
		if !told {
			break
		}
		stops = append(stops, stop)
		for there := false; !there && scout.World().Broken() == nil; {
			there = scout.Advance(stop.At, Portion)
			story.Read(scout.Head())
		}
	}
	return stops
}
