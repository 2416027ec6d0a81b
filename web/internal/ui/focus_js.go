package ui

import (
	"math"

	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Direction returns the direction of an arrow key, or the zero Point for another key.
func Direction(e dom.Event) scene.Point {
	if e.Modified() {
		return scene.Point{}
	}
	return map[string]scene.Point{"ArrowRight": {X: 1}, "ArrowLeft": {X: -1}, "ArrowDown": {Y: 1},
		"ArrowUp": {Y: -1}}[e.Key()]
}

// FocusToward moves the focus from one button of a group to the nearest one in a direction, and reports whether there
// is one. This lets a group of many buttons be a single tab stop.
func FocusToward(group, from dom.Element, toward scene.Point) bool {
	var best dom.Element
	origin, least := from.Center(), math.Inf(1)
	for _, b := range group.FindAll("button") {
		if !b.Rendered() {
			continue
		}
		at := b.Center()
		dx, dy := at.X-origin.X, at.Y-origin.Y
		ahead, aside := dx*toward.X+dy*toward.Y, math.Abs(dx*toward.Y)+math.Abs(dy*toward.X)
		if distance := ahead + 3*aside; ahead > 1 && distance < least {
			best, least = b, distance
		}
	}
	if best.Exists() {
		best.Focus()
	}
	return best.Exists()
}
