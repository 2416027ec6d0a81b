// Package world builds the machines and lets time pass.
//
// A run is a value: config, seed, tape. World is the state of a run at one instant, and everything that happens in it
// comes from the queue of core/sim and from the tape's commands. How one goes back in a run is not known here: core/run
// keeps keyframes of a world and lets clones of them go on.
//
//	World.Do(command)     puts a command on the tape, now
//	World.Advance(to, n)  lets time pass, at most n turns
//	World.Step()          goes on to the next thing worth a record
//	World.Keyframe()      keeps the state, to replay from
//
// A turn is one event of the queue, or one command. What happens in it is appended to the journal (core/journal) as
// records, each with the record that caused it. core/observer is shown all of it, and answers when a rule is broken:
// that stops the world and is its last record.
//
// Determinism: the same config, seed and tape give the same journal, turn for turn, natively and in wasm. Nothing here
// looks at a wall clock, starts a goroutine or ranges over a map. Journal.Hash is the witness.
//
// The parts, each knowing only those before it: state (clock, queue, journal, machines), network, cluster (what members
// ask for is carried out), World (clients, console, tape).
//
// Reading order: state.go, event.go, cluster.go, world.go, turn.go, deliver.go, command.go, target.go, observe.go,
// keyframe.go, inspect.go, hash.go. Then by topic:
//
//	between the machines: network.go, connection.go, fault.go, client_faults.go
//	members: process.go, startup.go, shutdown.go
//	their data: directory.go, backup.go, restore.go, offline.go, corrupt.go
//	how core/console is carried out: console.go
//	real programs: external.go, witness.go
package world
