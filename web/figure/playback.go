package figure

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
)

// reportPlayback says how the script wants to be played. The page decides, because its attributes and the reader's
// preference for reduced motion come first.
func (f *Figure) reportPlayback(reply Reply) {
	if speed, valid := figurescript.ParseSpeed(f.script.Program.Setup.Source.Value(walkthrough.Speed)); valid {
		reply["speed"] = speed
	}
	if f.script.Has("autoplay") && slices.ContainsFunc(f.script.Controls, plays) {
		reply["autoplay"] = true
	}
}
