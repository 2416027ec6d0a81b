package slideshow

import (
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/present/slide"
)

// Load reads a script and begins its setup on a player. web/figure sets it when it is imported.
var Load func(p *player.Player, script string, choices []int) (Script, error)

// Script is web/figure's runner. Its steps and buttons are numbered together, from 0. The first three methods leave
// their work to the player's job.
type Script interface {
	// Restart replaces the player's run and begins the setup again.
	Restart() error
	// FollowControls does what a figure does when a slider has moved.
	FollowControls() error
	// Press begins a section, which the player's Back undoes.
	Press(section int) error
	// Failure returns why the last job has failed, once.
	Failure() error

	// KeepsPlace reports whether the presses so far should be repeated when a slider moves.
	KeepsPlace() bool
	Pressed() []int
	Sections() []Section
	// Question returns what a section would ask now, or nil.
	Question(section int) *slide.Question
	// Notes returns the speaker's notes of a section, or for -1 those of the setup.
	Notes(section int) string
	// Setup returns a script with only the view, the sliders and the first commands.
	Setup() string
	// Slide returns the title, the output and the last question and, at rest, the caption and the highlights.
	Slide(atRest bool) slide.Slide
}

// Section is a step or a button.
type Section struct {
	Label  string
	IsStep bool
}
