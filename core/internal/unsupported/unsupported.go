// Package unsupported defines how the simulator refuses a command, flag or field that it does not simulate.
//
// A refusal must not be mistaken for the real tool's answer, so it starts with the simulator's name and has an exit
// code that etcdctl, etcdutl and kubectl never use.
package unsupported

import "strings"

// Exit is the exit code of a refusal. Wrappers such as env, timeout and docker use it for their own failures.
const Exit = 125

const (
	prefix = "etcdscope: "
	middle = " is not simulated. "
)

// Text returns the refusal of what as one line. Instead is a sentence that names the nearest thing that works.
func Text(what, instead string) string { return prefix + what + middle + instead + "\n" }

// Is reports whether a command's standard error and exit code are those of a refusal.
func Is(stderr string, exit int) bool {
	return exit == Exit && strings.Contains(stderr, prefix) && strings.Contains(stderr, middle)
}
