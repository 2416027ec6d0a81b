package experiment

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/commentary"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/firstscreen"
)

// setupCommands is how many commands begin gives.
const setupCommands = 2

// buttonsOf returns the experiments that can be tried next. Once the last one is over, the best stands out.
func buttonsOf(w *world.World, isOver bool) []firstscreen.Button {
	if isolated(w) != 0 {
		return []firstscreen.Button{{Press: Heal, Label: tr.T("Heal the network"), Primary: isOver, Early: !isOver}}
	}

	write := firstscreen.Button{Press: Write, Label: tr.T("Write a key")}
	crash := firstscreen.Button{Press: Crash, Label: tr.T("Crash the leader")}
	split := firstscreen.Button{Press: Split, Label: tr.T("Split the network")}
	if crashed := down(w); crashed.Len() == 1 {
		split.Note = tr.T("restarts %v first", crashed)
	} else if crashed != 0 {
		split.Note = tr.T("repairs first")
	}

	switch {
	case !commentary.HasMajority(w):
		crash = firstscreen.Button{Press: Restart, Label: tr.T("Restart the members"), Primary: isOver}
	case !hasTried[script.Call](w, setupCommands):
		write.Primary = isOver
	case !hasTried[script.Crash](w, 0):
		crash.Primary = isOver
	case !hasTried[script.Split](w, 0):
		split.Primary = isOver
	}
	return []firstscreen.Button{write, crash, split}
}

// hasTried reports whether a kind of command has been given, apart from some first commands.
func hasTried[C script.Command](w *world.World, after int) bool {
	given := w.Commanded()
	return slices.ContainsFunc(given[min(after, len(given)):], func(t world.Timed) bool {
		_, is := t.Command.(C)
		return is
	})
}
