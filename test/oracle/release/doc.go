// Package release lets the differential tests compile against each version of etcd that the simulator models.
//
// go.mod selects etcd 3.6. To test against 3.7, pass -modfile=etcd37.mod -tags=etcd37 to the go command, as
// `make ETCD=3.7` does. Each version has one file here, and those files have the same declarations.
//
// Most of them bridge the change of protobuf library in 3.7, which turned raftpb's fields, and the messages that
// functions take and return, from values into pointers. "Held" below means whichever of the two this version uses.
package release
