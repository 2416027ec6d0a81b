// Package scripted is an API server that answers by a script, or by chance, for judging reflectors: client-go's and
// ours get the same answers, and what they ask for and when has to be the same.
//
// A scenario is text, in which both sides stand:
//
//	informer: the watch is too old
//	0s watch "" NotOlderThan initial=true bookmarks
//	    added a@3, end 10, wait 5m
//	300s watch "10" bookmarks
//	    event 410
//	300.8s watch "10" NotOlderThan initial=true bookmarks
//	= a@3, version 10
//
// Lines with an indent are answers, those before them what was asked; the last line is what the reflector then holds.
// An answer is "fail REASON", "list VERSION OBJECT …", or the steps of a stream, which then ends: "added OBJECT",
// "modified OBJECT", "deleted OBJECT", "mark VERSION" (a bookmark), "end VERSION" (that of the initial events), "event
// REASON" (an error), "wait TIME", "nothing".
//
// Reading order: answer.go, server.go, chance.go, play.go (our reflector at such a server).
package scripted
