package figure

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

// The range of a speed line, in simulated seconds per second. The element's attribute has the same.
const (
	speedLeast = 0.0001
	speedMost  = 100_000
)

func parseSpeed(text string) (speed float64, valid bool) {
	speed, err := strconv.ParseFloat(text, 64)
	return speed, err == nil && speedLeast <= speed && speed <= speedMost
}

// reportPlayback says how the script wants to be played. The page decides, because its attributes and the reader's
// preference for reduced motion come first.
func (f *Figure) reportPlayback(reply Reply) {
	if speed, valid := parseSpeed(f.program.setup.source.Value(walkthrough.Speed)); valid {
		reply["speed"] = speed
	}
	if f.has("autoplay") && slices.ContainsFunc(f.controls, plays) {
		reply["autoplay"] = true
	}
}
