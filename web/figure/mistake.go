package figure

import (
	"errors"

	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
)

// Mistake is an error in a Spec.
type Mistake struct {
	Line   int    // of the script, from 1; 0 if the mistake is not in the script
	Source string // that line
	Text   string
}

func (m *Mistake) Error() string { return (*figurescript.Mistake)(m).Error() }

// exportMistake gives a mistake the type that callers know. Every exported function defers it on its error.
func exportMistake(err *error) {
	if m, is := errors.AsType[*figurescript.Mistake](*err); is {
		*err = (*Mistake)(m)
	}
}
