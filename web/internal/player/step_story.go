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
