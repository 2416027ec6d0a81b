// Package tidy checks the project's rules for source code: which package may import which, what keeps the core
// deterministic, and that docs and translations match the code. It consists of tests only; run them with
// `go test ./test/tidy`.
//
// Each rule is a function from parsed source to findings. The rules run over the whole module, and over small samples
// that show that each rule can fail. The import policy is in policy_test.go.
package tidy
