package latency

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

func TestAPartlyHiddenBarHasNoDuration(t *testing.T) {
	w := Waterfall{Bars: []Bar{{"n2", Fsync, 0, 10_000}, {"n2", Notify, 5000, 22_000}}}
	c := &picture.Canvas{}
	w.drawBars(c, "n2", picture.Axis{High: 22_000, End: 1000}, scene.Rect{W: 1000, H: 40})
	if drawn := fmt.Sprint(c.Shapes); !strings.Contains(drawn, "10.0 ms") || strings.Contains(drawn, "17.0 ms") {
		t.Errorf("only the fsync should have a duration: %s", drawn)
	}
}
