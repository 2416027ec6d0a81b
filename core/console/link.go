package console

import "github.com/etcdscope/etcdscope/core/sim"

// Link is the state of one program's own network. Faults of its client's network apply too.
type Link uint8

// The states of a link.
const (
	LinkOK Link = iota
	LinkSlow
	LinkCut
)

// linkVerbs are the commands that set each state.
var linkVerbs = [...]string{LinkOK: "mend", LinkSlow: "slow", LinkCut: "cut"}

// LinkOf returns the link of the program that a payload or a connection belongs to.
func (c *Console) LinkOf(conn uint64, payload sim.Payload) Link {
	if p := c.programs.find(owner(conn, payload)); p != nil && p.label() != nil {
		return p.label().Link
	}
	return LinkOK
}
