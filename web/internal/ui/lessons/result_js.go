package lessons

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The names under which a drill's results are remembered.
const (
	resultPrefix = "result." // the user's own
	rivalPrefix  = "rival."  // the one from a link, because the address soon names only the step
)

// rememberResult stores what the repair took, so that the debrief and its link survive a reload.
func (c *Course) rememberResult(l *wire.LessonCard) {
	if l == nil || l.Drill == nil || l.Step != wire.Explain {
		return
	}
	result := ""
	if l.Done {
		result = rival{l.Drill.Seed, l.Drill.Effort}.String()
	}
	c.env.Remember(resultPrefix+l.ID, result)
}

func (c *Course) recallResult(l *wire.Lesson) {
	if own, ok := parseRival(c.env.Remembered(resultPrefix + l.ID)); ok && own.seed == link.SeedOf(l.Run) {
		l.Repaired = &own.Effort
	}
}

// meetRival makes a drill open in the variation that the end of its address names, if it names one.
func (c *Course) meetRival(l *wire.Lesson, fields string) {
	page := &c.Drawer.index.drill
	page.home = c.env.Options.Home
	if l.ID != c.shown.ID {
		page.rival, _ = parseRival(c.env.Remembered(rivalPrefix + l.ID)) // Usually there is none.
	}
	r, ok := parseRival(fields)
	if !ok {
		if strings.Contains(fields, "=") {
			c.keeper.Inform(tr.T("This challenge link is incomplete or damaged, so the drill opens without it. " +
				"Ask your colleague to send it again."))
		}
		return
	}
	page.rival = r
	c.env.Remember(rivalPrefix+l.ID, r.String())
	if l.Run != "" && l.Step == wire.Act {
		if link.SeedOf(l.Run) == r.seed {
			return
		}
		c.keeper.Inform(tr.T("This challenge replaces your unfinished attempt at the drill. That run is under Saved runs."))
	}
	*l = wire.Lesson{ID: l.ID, Logic: l.Logic, Prose: l.Prose, Chosen: -1, Seed: r.seed}
}
