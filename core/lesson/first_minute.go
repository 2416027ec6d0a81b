package lesson

import "github.com/etcdscope/etcdscope/internal/msg"

// aLeader is what most steps need before they can begin.
func aLeader() Part {
	return Part{Task: msg.Mark("Press Play and wait until a leader is elected."), Use: Play, Goal: "leader != none"}
}

// FirstMinute is for those who have never heard of Raft: a leader is elected, a write travels, a crash is survived.
// The embed API reports a step by its English title, so the titles must not change.
var FirstMinute = Lesson{
	{
		Title: msg.Mark("Elect a leader"),
		About: msg.Mark("One member asks the others for their votes."),
		Parts: []Part{{
			Task: msg.Mark("Press Play. The first member whose election timeout expires starts an election."), Use: Play,
			Goal: "leader != none",
		}},
		Result: msg.Mark("$leader is the leader for term $term because a quorum (a majority) voted for it. It now decides " +
			"the order of all writes."),
	},
	{
		Title: msg.Mark("Write a value and follow it"),
		About: msg.Mark("From the client to a quorum of disks, and back."),
		Parts: []Part{aLeader(), {
			Task: msg.Mark("Press “Write a key” and submit the form."), Use: Write,
			Goal: "c1.last == waiting",
		}, {
			Task: msg.Mark("Follow the write. The leader appends it to its log and replicates it to the followers."), Use: Play,
			Goal: "written > $written",
		}},
		Result: msg.Mark("The client got OK only after a quorum had the write on disk, so no single crash can lose it."),
	},
	{
		Title: msg.Mark("Crash the leader"),
		About: msg.Mark("Watch the others elect a new one."),
		Parts: []Part{aLeader(), {
			Task: msg.Mark("Press “Crash leader” to crash $leader."), Use: Crash, Goal: "leader != $leader",
		}, {
			Task: msg.Mark("The followers no longer get heartbeats. The first one to time out starts an election."), Use: Play,
			Goal: "leader != none and term > $term",
		}},
		Result: msg.Mark("$leader is the leader for term $term. No acknowledged write was lost: only a member that has " +
			"them all can win."),
	},
	{
		Title: msg.Mark("Go back and do it differently"),
		About: msg.Mark("Both runs are kept."),
		Parts: []Part{{
			Task: msg.Mark("Drag the timeline back to before the crash, when all members were up."), Use: Back,
			Goal: "n1.up and n2.up and n3.up and newest == false",
		}, {
			Task: msg.Mark("Now crash a follower instead, and press Play."), Use: Crash, Goal: "branches > $branches",
		}},
		Result: msg.Mark("Changing the past created a second branch. The original run is kept, and you can switch between " +
			"the two."),
	},
}
