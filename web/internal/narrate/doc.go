// Package narrate is the one place that puts a run into words. Every other package chooses among its sentences.
//
//	journal + world ──▶ findings ──▶ sentences ──▶ story, verdict, captions, Why, header, screen reader
//	                    (typed data)  (text + claim)
//
// A finding is a typed fact about the run, such as a write that was discarded. It is read from the world and from the
// causes of records. If the core does not expose a fact, expose it there: do not rebuild it, guess it from timing, or
// parse it out of text.
//
// A sentence words one finding, and carries the claim that makes it true. Claims are in internal/claim, which only the
// packages below this one can import, so nothing else can build a sentence. A sentence about the present is found
// again for every frame, and so disappears when it stops holding.
//
// The tests in this directory play random runs, listen to every sentence that any surface shows, and have
// internal/audit evaluate its claim. They also fail if some sentence never comes up. A claim rules out a false
// sentence, but not a badly chosen one: for that, read the output of `etcdscope export --as story`.
//
// The packages, each of which imports only those above it:
//
//	say         sentences, and the names and numbers in them
//	status      whether the cluster can write now, why not, and what would repair it
//	story       what has happened, as beats
//	topic       what each view says about its own subject
//	verdict     the answer to the user's experiment
//	why         the explanations on Why cards
//	raftcard    what a member checks when a Raft message arrives
//	commentary  the first screen's sentences, for someone who has never heard of Raft
//	report      what faults did to real programs, and what those seem to have got wrong
//
// Three more supply words to the whole front end, and make no claims:
//
//	tr           translation, and numbers in the reader's notation
//	cmdtext      a script's commands as a learner would type or describe them
//	membernames  the names that the user gave the members and clients
package narrate
