package why

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Watch says how a client's watch is doing. v is its state, as the views show it.
func Watch(h sim.Host, x *client.Watch, v *wire.Watch) say.Sentence {
	has := func(fields ...claim.WhyField) claim.Claim { return claim.WhyWatch{Client: h, ID: x.ID, Fields: fields} }
	served := func(group watch.Group) claim.Claim {
		return claim.WhyWatcher{Client: h, ID: x.ID, Member: x.Endpoint, Group: group}
	}
	switch {
	case v.State == wire.WatchSynced:
		return say.That(served(watch.Synced),
			"The watch is caught up, so %s sends it each event as the write is applied.", x.Endpoint)
	case v.State == wire.WatchUnsynced:
		return say.That(served(watch.Unsynced), "The watch is catching up. Every 100 ms, %s reads missed events from "+
			"its store, for up to 512 watchers and 1,000 revisions at a time.", x.Endpoint)
	case v.State == wire.WatchVictim:
		return say.That(served(watch.Victim), "The stream is full because the client reads events more slowly than "+
			"keys change. etcd calls such a watcher a victim, and retries every 10 ms.")
	case v.State == wire.WatchCompacted:
		return say.That(served(watch.Compacted),
			"The next revision it needs has been compacted, so the member cancels the watch.")
	case x.Ended && x.Err != "":
		return say.That(has(field("Ended", true), field("Err", x.Err)), "The watch ended with: %s.", x.Err)
	case x.Ended:
		return say.That(has(field("Ended", true)), "The watch has ended.")
	case x.Next == 0 && !x.Created:
		return say.That(has(field("Ended", false), field("Created", false)),
			"The client is waiting for a member to create the watch.")
	}

	resumes := claim.All{has(field("Ended", false), field("Next", x.Next))}
	if x.Next == 0 { // It has asked for a revision, and has had no event yet.
		resumes = append(resumes, has(field("Request.Start", x.Request.Start)))
	}
	return say.That(resumes, "Once it has a stream to a member, the watch continues from revision %d. It misses "+
		"nothing unless that revision has been compacted.", cmp.Or(x.Next, x.Request.Start))
}
