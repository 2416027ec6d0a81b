package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
)

// notCheckable is the exit code of check for a page that has neither failed nor been shown to work.
const notCheckable = 3

// byPrecedence lists check's exit codes. Several files exit with the last one that any of them has.
var byPrecedence = []int{ok, notCheckable, bad, usage}

// obstacle is why a page could not be checked, and what would make it checkable.
type obstacle struct {
	Kind   tutorial.Obstacle `json:"kind"`
	Reason string            `json:"reason"`
	Fix    string            `json:"fix"`
}

const nameTheAddresses = "Name the members' URLs, as in " +
	`data-etcd-config="n1.advertise-client-urls=https://10.0.0.1:2379" or with --config. ` +
	"On kubeadm's nodes, use 127.0.0.1 or a placeholder such as <node-ip>."

var obstacleWords = map[tutorial.Obstacle]struct{ reason, fix string }{
	tutorial.NothingChecked: {"none of its commands for etcd ran",
		"Add a block that calls etcdctl, or mark one with data-etcd-run. If its commands depend on a step that is " +
			"skipped or not simulated, supply that with data-etcd-before."},
	tutorial.StandIn: {"its commands ran on a stand-in for its own cluster",
		`To run the page's configuration, set data-etcd-config="hosts=empty", and start the members that it leaves out ` +
			`with data-etcd-before. To accept a ready cluster instead, set data-etcd-config="members=3".`},
	tutorial.GuessedAddress: {"an address or a scheme was guessed, so a wrong one would have worked too",
		nameTheAddresses},
	tutorial.UnknownAddress: {"it uses an address or a scheme that the cluster does not have",
		"Correct it if it is a mistake. " + nameTheAddresses},
}

func obstacles(kinds ...tutorial.Obstacle) (list []obstacle) {
	for _, kind := range kinds {
		list = append(list, obstacle{kind, obstacleWords[kind].reason, obstacleWords[kind].fix})
	}
	return list
}

func (file *checkedFile) describeObstacles() string {
	var out strings.Builder
	for _, o := range file.Unchecked {
		fmt.Fprintf(&out, "%s: could not be checked: %s\n    %s\n", file.File, o.Reason, o.Fix)
	}
	return out.String()
}

// hasCode reports whether a file has a block for etcd that its author has not marked to be skipped.
func (file *checkedFile) hasCode() bool {
	return len(file.Blocks) > 0 || slices.ContainsFunc(file.Omitted, func(b omittedBlock) bool { return b.Guess })
}

func (file *checkedFile) exitCode(strict bool) int {
	switch {
	case file.Error != "":
		return usage
	case file.count(tutorial.Failed)+file.count(tutorial.Differs) > 0:
		return bad
	case strict && (file.gaps() != "" || file.Unchecked != nil):
		return bad
	case file.Unchecked != nil:
		return notCheckable
	}
	return ok
}
