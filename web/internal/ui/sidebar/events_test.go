package sidebar

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/fixture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

func TestTextFromTheFrameIsNeverMarkup(t *testing.T) {
	if got := h.HTML(Events(fixture.Three())); !strings.Contains(got, "entry &lt;11&gt;") {
		t.Errorf("the text was not escaped: %s", got)
	}
}

// TestEventsOnBothSidesOfNow: what lies ahead stays in the list, behind the line that says now.
func TestEventsOnBothSidesOfNow(t *testing.T) {
	f := fixture.Three()
	f.Playback.Seq = 8
	got := h.HTML(Events(f))
	at := -1
	for _, want := range []string{`data-a="earlier"`, "committed", `class="now-line"`, `class="ev  own later"`, "crash n1"} {
		next := strings.Index(got, want)
		if next <= at {
			t.Errorf("%s is not behind what comes before it:\n%s", want, got)
		}
		at = next
	}
	if got := h.HTML(Filters(f.Events.Filter)); !strings.Contains(got, `aria-pressed="true" tabindex="0">All`) {
		t.Errorf("the filter that is chosen is not marked: %s", got)
	}
}

func TestTheEndOfTheListIsThePresentOnlyWhenPaused(t *testing.T) {
	for _, playing := range []bool{true, false} {
		f := fixture.Three()
		f.Playback.Seq, f.Playback.Playing = 1000, playing
		if marked := strings.Contains(h.HTML(Events(f)), "now-line"); marked == playing {
			t.Errorf("playing: %v, marked: %v", playing, marked)
		}
	}
}
