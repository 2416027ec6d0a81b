// Package messages checks that Diagnose knows every warning, error and panic in the source of etcd, Raft and bbolt,
// and every error of etcd's API.
//
// By default it reads the modules that this module selects. To check another release, name its directories:
//
//	go test ./messages -args -source DIR,DIR
//
// For etcd 3.4, add -run Table before -args: it lacks one of the informational messages that Diagnose relies on.
package messages
