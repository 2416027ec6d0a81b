package kubectl

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// notSimulatedError is the error for something that the real kubectl does and this one does not.
type notSimulatedError struct {
	what    string
	instead string // a sentence that names the nearest thing that works
}

func (e *notSimulatedError) Error() string {
	return strings.TrimSuffix(unsupported.Text(e.what, e.instead), "\n")
}

func notSimulated(what, instead string) error { return &notSimulatedError{what, instead} }

// refuse ends the process with the simulator's own refusal.
func (p *Process) refuse(what, instead string) { p.finish(notSimulated(what, instead)) }
