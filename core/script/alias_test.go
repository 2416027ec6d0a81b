package script

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A new verb has to be added to the lists in alias.go, or it would know members only as n1 to n9.
func TestEveryVerbTakesTheMembersOwnNames(t *testing.T) {
	names := Aliases{"cp-1", "cp-2", "cp-3"}
	// A member that is being added has no name yet, and only recordings have grpc.
	exempt := []string{"member add", "grpc"}
	member := regexp.MustCompile(` n([123])\b`)
	for _, v := range verbs {
		takesMember := strings.Contains(v.Usage, "MEMBER") || strings.Contains(v.Usage, "FROM")
		if !takesMember || slices.Contains(exempt, v.Name) {
			continue
		}
		for _, example := range v.Examples {
			example, _, _ = strings.Cut(example, " --") // etcdctl's flags find the names in another way.
			named := member.ReplaceAllString(example, " cp-$1")
			if got := names.Resolve(named); got != example {
				t.Errorf("%q becomes %q, want %q; see memberFirst and membersAll", named, got, example)
			}
		}
	}
}
