// Package kubectl is kubectl as a machine: it reads its command line, asks an API server what the real one asks, and
// prints what that prints, to the letter.
//
// A Process is one command that runs. Its inputs are Start, what comes back (Answer, Frame, Fail), Wake and Interrupt;
// each returns an Output: at most one request, and text. Its connection is not its business.
//
// A command is written as it happens: ask, and a function for what then comes. Such a function gets the Process as an
// argument and changes nothing else, so a Process can be cloned while it waits. What it does next follows from its line
// and all that it has received; that is its digest.
//
// Texts are from k8s.io/kubectl and k8s.io/cli-runtime v0.37.2. testdata has what the real one was asked, answered and
// printed; `make oracle-kubectl` records it.
//
// What the real kubectl does and this one does not is refused before anything changes: flags in flags.go, resource
// types in absent.go, fields of manifests in fields.go, and paths in address.go.
//
// Start with process.go, failure.go, discovery.go, target.go, visit.go and manifest.go, which all commands use.
// about.go maps each command to its function.
package kubectl
