// Package compat tests that what earlier versions of etcdscope wrote or offered still works. testdata holds files that
// those versions made; they are never regenerated. README.md lists them, and docs/compatibility.md has the promises.
package compat
