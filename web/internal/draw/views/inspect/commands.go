package inspect

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

// Calls reports whether a command makes a call of type T.
func Calls[T api.Call](c script.Command) bool {
	call, _ := c.(script.Call)
	_, is := call.Call.(T)
	return is
}

// MemberNumber returns the number in a member's name such as n2, or 0 if the text is no such name.
func MemberNumber(name string) int {
	if len(name) == 2 && name[0] == 'n' && '1' <= name[1] && name[1] <= '9' {
		return int(name[1] - '0')
	}
	return 0
}

// Duration reads an option such as 500ms or 8s, which is the length of an axis.
func Duration(option string) (sim.Time, bool) {
	digits, unit := text.Digits(option)
	n, err := strconv.ParseUint(digits, 10, 16)
	length := sim.Time(n) * map[string]sim.Time{"ms": sim.Millisecond, "s": sim.Second}[unit]
	return length, err == nil && length > 0
}
