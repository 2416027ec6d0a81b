package shell

import (
	"github.com/etcdscope/etcdscope/core/internal/awk"
)

// awkText runs an awk program.
func awkText(args []string, in string) result {
	f := parseFlags(args, "", "Fv", "--field-separator=F --assign=v")
	if r, bad := f.refused("awk", 1); bad {
		return r
	}
	if len(f.rest) == 0 {
		return misused("awk")
	}
	var assignments []string
	for i, value := range f.values {
		if f.set[i] == 'F' {
			value = "FS=" + value
		}
		assignments = append(assignments, value)
	}
	out, exit, err := awk.Run(f.rest[0], assignments, in)
	r := result{exit: exit}
	if err != nil {
		r = failure("awk", exitUsage, err)
	}
	r.out = out
	return r
}
