// Package runner carries out scripts and prints what happens.
//
// Begin makes a Runner of a parsed script, Run carries out all of it with core/executor, and Result says what came of
// each expectation. What happens is written as a transcript while the run goes on: the script's lines, each followed by
// what it led to.
//
// Reading order: runner.go, transcript.go.
package runner
