// Package wording proves that messages can be reworded: it compiles the simulator with all of them changed, and
// checks that no hash moves and that a trace in the original wording still imports.
//
// Its tests need the build tag full.
package wording
