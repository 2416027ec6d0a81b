package stepview

import (
	"math"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
)

func TestAHighlightStaysOnItsWordAtTheEndOfALongCommand(t *testing.T) {
	const before, advance = 60, 6.0 // JetBrains Mono's characters are 0.6 em wide.
	at, _ := locate("n2", []part{{text: strings.Repeat("x", before-1) + " n2", font: textsize.Font{Size: 10, Mono: true}}})
	if off := at.box.X - before*advance; math.Abs(off) > advance/2 {
		t.Errorf("the highlight is %.1f characters off", off/advance)
	}
}
