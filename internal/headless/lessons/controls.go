package lessons

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/script"
)

// checkControls takes a lesson with each other value of each of its sliders and choices. The answer may be another one,
// but there must be exactly one, and every expect line must hold.
func (l *Lesson) checkControls() {
	for _, c := range l.Controls {
		for n, value := range c.Values {
			chosen, other := slices.Clone(l.Controls), *l
			if !chosen.Choose(c.Name, n) {
				continue
			}
			var err error
			other.File, err = lesson.ParseWith(l.ID, l.text, 1, chosen)
			other.Faults = nil
			if err != nil {
				other.mistakes(l.Path, err)
			} else if p := other.begin(slices.Concat(other.Start, other.Solution, []script.Statement{other.Goal})); p != nil {
				p.play(other.Start)
				if right := proved(p.direct()); len(right) != 1 {
					other.fault(l.Path, other.Options[0].Pos, "exactly one option must be true, but the true ones are %q", right)
				}
			}
			for _, fault := range other.Faults {
				l.Faults = append(l.Faults, fmt.Sprintf("%s (with $%s=%s)", fault, c.Name, value))
			}
		}
	}
}
