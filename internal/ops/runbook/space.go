package runbook

import "github.com/etcdscope/etcdscope/internal/msg"

// Defragment shrinks the database files of a healthy cluster.
var Defragment = Recipe{ID: "defragment", Title: msg.Mark("Defragment a healthy cluster"),
	When: msg.Mark("Use this when less than half of a large database file is in use. Each member serves no requests " +
		"during its turn, and needs disk space for a second copy of its data."),
	Steps: []Step{
		{Host: anyHost, Block: "defragment",
			Say: msg.Mark("Run this on any member. It takes one member at a time, with the leader last, and stops " +
				"if any member is unhealthy. In the final table, `DB SIZE` should be close to `IN USE`, if your " +
				"etcdctl shows it.")},
	}}

// Compact discards the history of a healthy cluster, and gives the space back.
var Compact = Recipe{ID: "compact", Title: msg.Mark("Compact and defragment"),
	When: msg.Mark("Use this when the cluster is healthy and has no alarm, but its database file is needlessly " +
		"large. Every key keeps its current value, but all older revisions are lost, and watchers that are behind " +
		"must list again. While a member defragments, it serves no requests and needs disk space for a second copy " +
		"of its data."),
	Steps: []Step{
		{Host: anyHost, Block: "compact",
			Say: msg.Mark("Run this on any member. It checks the cluster's health, saves a backup in the current " +
				"directory, compacts to the current revision and waits for every member to finish. It can take " +
				"several minutes, and is safe to run again. The files don't shrink until the next step.")},
		Defragment.Steps[0],
	}}

// NoSpace recovers from a full quota.
var NoSpace = Recipe{ID: "nospace", Title: msg.Mark("Recover from a full quota"),
	When: msg.Mark("Use this when the NOSPACE alarm is on. It discards all history, and keeps the current value of " +
		"every key. All members must be running, so first start or remove any that is down. A learner can't be " +
		"defragmented, so promote or remove it."),
	Steps: []Step{
		{Host: anyHost, Block: "free-space",
			Say: msg.Mark("Run this on any member. It saves a backup in the current directory, compacts and " +
				"defragments each member with the leader last, disarms the alarm and tries a write. It can take " +
				"several minutes, and is safe to run again. The lines with `alarm:NOSPACE` are the alarms that it " +
				"has cleared.")},
		{Host: anyHost, Block: "count-keys",
			Say: msg.Mark("If the write still fails, or `DB SIZE` is still close to the quota, the live data is " +
				"too large. Raise `--quota-backend-bytes` on one member at a time, and repeat the first step. Then " +
				"find what has piled up, and delete it. Counting keys is a quick check, but misses large objects: " +
				"to see sizes, run `etcdscope inspect` on the backup from step 1. Deleting pods, or anything with a " +
				"finalizer, fails while the alarm is on."),
			plainSay: msg.Mark("If the write still fails, or `DB SIZE` is still close to the quota, the live data " +
				"is too large. Raise `--quota-backend-bytes` on one member at a time, and repeat the first step. " +
				"Then find what has piled up, and delete it. Counting keys is a quick check, but misses large " +
				"objects: to see sizes, run `etcdscope inspect` on the backup from step 1.")},
	}}
