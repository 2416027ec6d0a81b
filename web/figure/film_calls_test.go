package figure_test

import (
	"fmt"
	"testing"
)

// This is what static/walkthrough/film.js sends.
func TestAFilmOverCalls(t *testing.T) {
	a := &author{t: t, script: "title Logging in\nstep Add a user\netcdctl user add root:tulip\n"}
	a.call(0, "openFilm", "film", 1)
	film := a.call(0, "recordFilm", "film", 1).(object)
	for film["frames"] == nil {
		film = a.call(0, "recordFilm", "film", 1).(object)
	}
	wantIn(t, fmt.Sprint(film["title"], film["steps"]), "Logging in", "Add a user")

	frame := func(pairs ...any) string {
		return a.call(0, "filmFrame", append(pairs, "film", 1, "n", 0)...).(object)["svg"].(string)
	}
	wantIn(t, frame(), "!<svg style=", "Logging in</text>")
	wantIn(t, frame("light", true), `<svg style="--panel:#fff`)
	wantIn(t, frame("bare", true), "!Logging in</text>")
	wantIn(t, fmt.Sprint(a.call(0, "embedRecipes", "film", 1).(object)["warning"]), "password")

	a.call(0, "closeFilm", "film", 1)
	if a.try(0, "filmFrame", "film", 1)["error"] == nil {
		t.Error("a closed film still answers")
	}
}
