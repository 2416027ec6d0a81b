package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A fault can name a member by its role. The tape gets the member's own name, so a replay never depends on the choice.

func hasRole(c script.Command) bool {
	return slices.ContainsFunc(script.Targets(c), script.Name.IsRole)
}

// castRoles gives a command with members in place of its roles, and returns that command. It tries one follower after
// another, so that "restart follower" finds the one that is down, and a second "crash follower" takes the next.
func (w *World) castRoles(c script.Command, give func(script.Command) error) (script.Command, error) {
	if !hasRole(c) {
		return c, give(c)
	}
	leader := script.Name("")
	if i := slices.Index(w.members, w.Leader()); i >= 0 {
		leader = script.MemberName(i + 1)
	}
	if leader == "" && slices.Contains(script.Targets(c), script.TheLeader) {
		return c, refuse("there is no leader at the moment. Wait for an election, or name a member")
	}
	cast, err := w.singleRoles(c, leader)
	if err != nil {
		return c, err
	}
	if split, is := c.(script.Split); is {
		c = w.completed(split, leader, cast)
	} else {
		c = script.Retargeted(c, cast)
	}

	followers := w.followersFor(c, leader)
	wanted := countOf(script.Targets(c), script.AFollower)
	if wanted > len(followers) {
		return c, refuse("there is no follower left for this command")
	}

	var firstErr error
	for skipped := range len(followers) - wanted + 1 {
		cast := withFollowers(c, followers[skipped:])
		err := give(cast)
		if err == nil || wanted == 0 {
			return cast, err
		}
		if firstErr == nil {
			firstErr = err
		}
	}
	return c, firstErr
}

// singleRoles returns a function that casts the roles that only one member can have, and leaves other names alone.
func (w *World) singleRoles(c script.Command, leader script.Name) (func(script.Name) script.Name, error) {
	for _, name := range script.Targets(c) {
		if user, is := name.User(); is {
			if _, err := w.Host(user); err != nil {
				return nil, err
			}
		}
	}
	return func(name script.Name) script.Name {
		if user, is := name.User(); is {
			h, _ := w.Host(user)
			return script.Name(w.client(h).MemberInUse().String())
		}
		if name == script.TheLeader {
			return leader
		}
		return name
	}, nil
}

func countOf(names []script.Name, name script.Name) (count int) {
	for _, other := range names {
		if other == name {
			count++
		}
	}
	return count
}

// withFollowers gives each "follower" in a command the next of the members.
func withFollowers(c script.Command, members []script.Name) script.Command {
	return script.Retargeted(c, func(name script.Name) script.Name {
		if name == script.AFollower && len(members) > 0 {
			name, members = members[0], members[1:]
		}
		return name
	})
}

// followersFor returns the members that "follower" can mean in a command. Those that are running come first.
func (w *World) followersFor(c script.Command, leader script.Name) []script.Name {
	var running, others []script.Name
	for i, m := range w.members {
		name := script.MemberName(i + 1)
		switch {
		case name == leader || slices.Contains(script.Targets(c), name):
		case m.Up() && (m.Leads() || !slices.Contains(m.Conf().Voters, m.ID())): // a deposed leader, or a learner
		case m.Up() && !m.Paused():
			running = append(running, name)
		default:
			others = append(others, name)
		}
	}
	return append(running, others...)
}

// completed casts the roles of a split. Its author cannot know which members they stand for, so a member with a role
// leaves any other group that names it, and the members that nothing names join the last group.
func (w *World) completed(c script.Split, leader script.Name, cast func(script.Name) script.Name) script.Split {
	hasRole := func(name script.Name) bool {
		isCastAs := func(role script.Name) bool { return role != name && cast(role) == name }
		return slices.ContainsFunc(script.Targets(c), isCastAs)
	}
	groups := make([][]script.Name, len(c.Groups))
	for i, group := range c.Groups {
		groups[i] = slices.DeleteFunc(slices.Clone(group), hasRole)
	}
	led := script.Retargeted(script.Split{Groups: groups}, cast)
	c, _ = withFollowers(led, w.followersFor(led, leader)).(script.Split)

	named := script.Targets(c)
	last := len(c.Groups) - 1
	for i := range w.members {
		name := script.MemberName(i + 1)
		site := script.Name(w.net.Topology.NameOf(sim.Member(i + 1)))
		if !slices.Contains(named, name) && !slices.Contains(named, site) {
			c.Groups[last] = append(c.Groups[last], name)
		}
	}
	return c
}
