package faults

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/sim"
)

// cuts has the command for each link of a network fault, from the victim and one of its peers.
var cuts = map[Action]string{
	Isolate:     "cut %v - %v",
	Mute:        "cut %v > %v",
	Deafen:      "cut %[2]v > %[1]v",
	DropPackets: "cut %v - %v",
}

// Injection returns the simulator's commands that cause the fault. The members are listed by Role.
func (f Fault) Injection(members []sim.Host) (commands []string) {
	for _, role := range f.Victims {
		victim := members[role]
		switch f.Action {
		case Kill:
			commands = append(commands, fmt.Sprint("crash ", victim))
		case Stop:
			commands = append(commands, fmt.Sprint("stop ", victim))
		case Pause:
			commands = append(commands, fmt.Sprint("pause ", victim))
		default:
			for _, peer := range members {
				if peer != victim {
					commands = append(commands, fmt.Sprintf(cuts[f.Action], victim, peer))
				}
			}
		}
	}
	return commands
}

// Repair returns the commands that end the fault.
func (f Fault) Repair(members []sim.Host) (commands []string) {
	for _, role := range f.Victims {
		switch f.Action {
		case Kill, Stop:
			commands = append(commands, fmt.Sprint("restart ", members[role]))
		case Pause:
			commands = append(commands, fmt.Sprint("resume ", members[role]))
		default:
			commands = append(commands, "heal")
		}
	}
	return commands
}
