package lessons

import (
	"github.com/etcdscope/etcdscope/core/compare"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
)

// checkChange compares the run of the solution as the page does: each claim must come true with the change alone.
func (l *Lesson) checkChange(solved *world.World) {
	if l.Changed == nil {
		return
	}
	base := compare.Variant{Config: solved.Config(), Tape: solved.Commanded()}
	other, err := base.With(l.Change)
	if err != nil {
		l.fault(l.Path, script.Pos{Line: l.Changed[0].Line - 1, Col: 1}, "%v", err)
		return
	}
	for _, claim := range l.Changed {
		for i, v := range [...]compare.Variant{base, other} {
			w, err := world.New(v.Config, v.Tape)
			if err != nil {
				l.fault(l.Path, claim.Pos, "%v", err)
				return
			}
			x := executor.New(executor.OnWorld(w))
			x.Begin(script.RunUntil{Expr: claim.Expr, For: claim.For, Within: max(solved.Now(), other.Settled())})
			for !x.Continue(portion) {
			}
			if c := x.Checks()[0]; c.Holds != (i == 1) {
				l.fault(l.Path, claim.Pos, "this should hold only with %s, but %s it: %s", l.Change,
					[...]string{"without", "with"}[i], c.Seen)
			}
		}
	}
}
