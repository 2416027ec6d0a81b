package lessons

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// rival is someone's result in one variation of a drill. A link carries it in place of the lesson's step, as in
// #lesson/O3/seed=7&seconds=95&commands=4. The zero value is no rival.
type rival struct {
	seed uint64
	wire.Effort
}

func (r rival) String() string {
	return fmt.Sprintf("seed=%d&seconds=%d&commands=%d", r.seed, r.Seconds, r.Commands)
}

// parseRival reverses String. It skips fields that it doesn't know, which a later release may add.
func parseRival(fields string) (r rival, ok bool) {
	const bits = 31 // far beyond any real value, and small enough to calculate with
	numbers := map[string]uint64{}
	for field := range strings.SplitSeq(fields, "&") {
		if name, value, _ := strings.Cut(field, "="); name == "seed" || name == "seconds" || name == "commands" {
			n, err := strconv.ParseUint(value, 10, bits)
			if err != nil {
				return rival{}, false
			}
			numbers[name] = n
		}
	}
	if len(numbers) < 3 || numbers["seed"] == 0 {
		return rival{}, false
	}
	return rival{numbers["seed"], wire.Effort{Seconds: int(numbers["seconds"]), Commands: int(numbers["commands"])}}, true
}

// standing says how a repair compares with the rival's.
func (r rival) standing(yours wire.Effort) string {
	switch time, commands := cmp.Compare(yours.Seconds, r.Seconds), cmp.Compare(yours.Commands, r.Commands); {
	case time+commands < 0:
		return tr.T("You beat your colleague.")
	case time+commands > 0:
		return tr.T("Your colleague wins this one.")
	case time < 0:
		return tr.T("You were faster, but used more commands.")
	case time > 0:
		return tr.T("You used fewer commands, but took longer.")
	}
	return tr.T("It's a tie.")
}

// effort returns a text such as "1:35 · 4 commands".
func effort(e wire.Effort) string {
	return text.Whole(int64(e.Seconds)*1e6) + " · " + tr.N(e.Commands, "%d command", "%d commands", e.Commands)
}
