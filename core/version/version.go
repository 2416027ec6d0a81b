// Package version names the release of etcdscope and the version of the model that it simulates.
package version

// Current is the release that this source is or will become, as a semantic version. The first heading of CHANGELOG.md
// names it too, and a test of test/tidy compares them.
const Current = "0.2.0"

// Model is the version of the simulated behavior. Links, saved runs, traces and generated scripts record it. Releases
// with the same Model replay every run identically, so it changes only when a correction changes an existing run.
// docs/compatibility.md has the rule, and test/compat enforces it.
const Model = "0.12"

// ScriptHeader begins the first line of a script that a program wrote; Model follows.
const ScriptHeader = "# etcdscope "
