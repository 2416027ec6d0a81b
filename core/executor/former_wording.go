package executor

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// formerWording lists the refusals that have been reworded. "expect error TEXT" also accepts the former wording, so
// that scripts and lessons keep working. Both templates take the same arguments.
var formerWording = [...]struct{ now, former string }{
	{"%v is already running", "%v is running"},
	{"%v is already starting", "%v is starting already"},
	{"%v is already paused", "%v is paused already"},
	{"%v is the leader, so it has no election timeout", "%v is the leader: its election timer does not run"},
	{"%v is not a member yet. First run: member add %v", "%v is no member yet: add it first, with member add %v"},
	{"%v is running, so its data directory is in use. Crash it first", "%v is running: its directory is in use"},
	{"%v's data directory is already empty", "%v has an empty directory"},
	{"%v's data directory is empty, so it cannot force a new cluster",
		"%v has an empty directory: there is nothing to make a cluster of"},
	{"%v and %v both have a directory %s. Wipe one of them, or restart it from another directory",
		"%v and %v both have a directory %s: restart one of them from another, or wipe it"},
	{"members are added in order, and the next one is %v", "the next member is %v"},

	{"%v > %v is already cut", "%v > %v is cut already"},
	{"%v > %v is not cut. To end a partition, run: heal", "%v > %v is not cut; a split is healed with heal"},
	{"%v > %v already has that latency", "%v > %v takes that long already"},
	{"there is no partition or cut link to heal", "nothing is cut"},
	{"%v is not on any side. Name every member", "%v is on no side: name every member"},
	{"no %s message is in flight from %s to %s", "no %s is on its way from %s to %s"},
	{"message m%d is not in flight", "message m%d is not on its way"},
	{"m%d cannot be duplicated, because its connection delivers it only once",
		"m%d asks for something: it comes over one connection, once"},

	{"%v has no lock, election or keep-alive to interrupt", "%v keeps doing nothing"},
	{"%v is already running a compactor", "%v runs a compactor already"},
	{"%v is not running a compactor", "%v runs no compactor"},
	{"%v is already running this load: %v", "%v has this already: %v"},
	{"%v is already running check perf", "%v does this already"},
	{"--fragment and --watchers cannot be combined. Leave one of them out",
		"many watchers on one stream do not put pieces together: leave out --fragment or --watchers"},
	{"a run can have at most %d API servers", "there are a1 to a%d already"},
	{"there is no API server. To start one, run: apiserver add", "there is no API server: begin with apiserver add"},
	{"%s %d of %v is already paused", "%s %d of %v is paused already"},
}

// refusalSays reports whether the refusal of a command contains a text, in its current or its former wording.
func refusalSays(err error, text string) bool {
	former := msg.Of(err).In(func(t msg.Text) string {
		for _, w := range formerWording {
			if w.now == t.Template {
				return w.former
			}
		}
		return t.English()
	})
	return strings.Contains(err.Error(), text) || strings.Contains(world.ErrCommand.Error()+": "+former, text)
}
