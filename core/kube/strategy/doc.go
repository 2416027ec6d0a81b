// Package strategy has the rules of objects: what an API server makes of what a client sends, before it goes into etcd.
//
// Create, Update, Status, Scale, Bind and Delete take what is there and what is wanted, and return the object that is
// to be stored, or the status that says why not. Patch makes the wanted object out of a patch. All of them are
// functions of their arguments: they are called again when somebody else was faster.
//
// An object is stored as JSON with its fields in order of their names, without those that are empty, so that two
// objects are the same if their texts are. The real one stores protobuf; Size counts its bytes.
//
// What a resource has of its own is one line of the table in rules.go, with its functions in defaults.go and check.go.
// Not all that the real one checks is checked here; what is, is answered to the letter.
//
// Reading order: rules.go, write.go, delete.go, patch.go, defaults.go, check.go, names.go, status.go, types.go,
// resources.go, service.go, definition.go, managers.go, size.go.
package strategy
