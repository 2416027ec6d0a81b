// Package compat tests that what earlier versions of etcdscope wrote or offered still works. testdata holds files that
// those versions made; they are never regenerated. docs/compatibility.md states the promises and lists the files.
package compat
