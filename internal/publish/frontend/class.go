package frontend

import (
	"github.com/etcdscope/etcdscope/internal/base/classlimit"
	"github.com/etcdscope/etcdscope/web/class"
)

// ClassConstants returns what static/class/constants.js exports. A test that runs the scripts without bundling them
// sets the global CLASS_CONSTANTS to it.
func ClassConstants() map[string]any {
	return map[string]any{
		"requestKinds": map[string]class.RequestKind{
			"enter": class.Enter, "ask": class.Ask, "reveal": class.Reveal, "close": class.Close,
			"choose": class.Choose, "send": class.Send,
		},
		"refusals": map[string]class.Code{
			"wrongVersion": class.WrongVersion, "tooFast": class.TooFast, "noClass": class.NoClass,
			"notWhole": class.NotWhole, "full": class.Full, "superseded": class.Superseded,
		},

		"codeLetters": classlimit.CodeLetters,
		"codeLength":  classlimit.CodeLength,

		"maxClassMs":       classlimit.Duration.Milliseconds(),
		"resultsKeptMs":    class.ResultsKept.Milliseconds(),
		"maxKeyBytes":      classlimit.KeyBytes,
		"maxNameLength":    classlimit.NameLength,
		"maxQuestionBytes": classlimit.QuestionBytes,
	}
}
