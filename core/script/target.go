package script

import (
	"slices"
	"strings"
)

// A fault names its target as a machine, a role or a site. The world replaces roles and sites with machines.

// The roles.
const (
	TheLeader Name = "leader"   // the member that leads when the command is given
	AFollower Name = "follower" // the first other member that the command can apply to
)

// memberSuffix makes a role of a client's name: c1.member is the member that c1 is using.
const memberSuffix = ".member"

// MemberOf returns the role of the member that a client is using.
func MemberOf(client Name) Name { return client + memberSuffix }

// User returns the client of a role such as c1.member.
func (n Name) User() (client Name, is bool) {
	text, hasSuffix := strings.CutSuffix(string(n), memberSuffix)
	_, isClient := Name(text).Client()
	return Name(text), hasSuffix && isClient
}

// IsRole reports whether a name stands for a member that only the run can tell.
func (n Name) IsRole() bool {
	_, isUsed := n.User()
	return n == TheLeader || n == AFollower || isUsed
}

// Retargeted returns a fault with each of its targets replaced. Any other command is returned as it is.
func Retargeted(c Command, replace func(Name) Name) Command {
	switch c := c.(type) {
	case Crash:
		c.Member = replace(c.Member)
		return c
	case Restart:
		c.Member = replace(c.Member)
		return c
	case Pause:
		return Pause{replace(c.Member)}
	case Resume:
		return Resume{replace(c.Member)}
	case Campaign:
		return Campaign{replace(c.Member)}
	case Disk:
		c.Member = replace(c.Member)
		return c
	case Drift:
		c.Member = replace(c.Member)
		return c
	case Wipe:
		c.Member = replace(c.Member)
		return c
	case Corrupt:
		c.Member = replace(c.Member)
		return c
	case ExpireCert:
		c.Member = replace(c.Member)
		return c
	case Reset:
		if c.Member != "" {
			c.Member = replace(c.Member)
		}
		return c
	case Cut:
		return Cut{replace(c.From), replace(c.To), c.Both}
	case Mend:
		return Mend{replace(c.From), replace(c.To), c.Both}
	case Latency:
		return Latency{replace(c.From), replace(c.To), c.Both, c.Takes}
	case Described:
		c.From, c.To = replace(c.From), replace(c.To)
		return c
	case Timers:
		c.First = replaceAll(c.First, replace)
		return c
	case Split:
		c.Groups = slices.Clone(c.Groups)
		for i, group := range c.Groups {
			c.Groups[i] = replaceAll(group, replace)
		}
		return c
	}
	return c
}

func replaceAll(names []Name, replace func(Name) Name) []Name {
	names = slices.Clone(names)
	for i, name := range names {
		names[i] = replace(name)
	}
	return names
}

// Targets returns the names in a fault, in order.
func Targets(c Command) (names []Name) {
	Retargeted(c, func(name Name) Name {
		names = append(names, name)
		return name
	})
	return names
}

// Led writes the name of whoever leads into a command that asks for the leader.
func Led(c Command, leader Name) Command {
	return Retargeted(c, func(name Name) Name {
		if name == TheLeader {
			return leader
		}
		return name
	})
}
