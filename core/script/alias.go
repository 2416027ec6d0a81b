package script

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Aliases are the names that an operator has given the members, for n1 onward. If a client has a name, those of c1
// onward follow after n9. Commands always hold n1 to n9 and c1 to c4, so a line is rewritten before it is parsed.
type Aliases []string

// Members returns the names of the members only.
func (a Aliases) Members() Aliases { return a[:min(len(a), MembersMax)] }

// After returns the names that are in effect once a statement has run.
func (a Aliases) After(s Statement) Aliases {
	do, _ := s.(Do)
	if at, isLater := s.(At); isLater {
		do.Command = at.Command
	}
	if c, names := do.Command.(NameClient); names {
		return a.With(c)
	}
	return a
}

// With returns a copy in which a client has a new name.
func (a Aliases) With(c NameClient) Aliases {
	number, _ := c.Client.Client()
	names := make(Aliases, MembersMax+ClientsMax)
	copy(names, a)
	names[MembersMax+number-1] = c.Name
	return names
}

// IsMemberName reports whether a member can have a name.
func IsMemberName(name string) bool {
	_, member := Name(name).Member()
	invalid := func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && !strings.ContainsRune("._-", r)
	}
	return name != "" && name[0] != '-' && !strings.ContainsFunc(name, invalid) && (member || !Name(name).place())
}

// AliasesOf returns the names in a script's config line.
func AliasesOf(c Config) Aliases {
	names := make(Aliases, MembersMax)
	for _, p := range c.Pairs {
		if p.Key != "initial-cluster" {
			continue
		}
		var listed []string
		for entry := range strings.SplitSeq(p.Value, ",") {
			if name, _, _ := strings.Cut(entry, "="); name != "" && !slices.Contains(listed, name) {
				listed = append(listed, name)
			}
		}
		copy(names, listed)
	}
	for _, p := range c.Pairs {
		if n, flag := SplitKey(p.Key); n != 0 && flag == "name" {
			names[n-1] = p.Value
		}
	}
	return names
}

// Verbs whose first argument is a member, and verbs whose arguments may all be.
const (
	memberFirst = " crash stop restart wipe corrupt expire-cert pause resume timeout disk drift move-leader place name "
	membersAll  = " split cut mend latency drop delay duplicate deliver hold reset drop-next-answer "
)

// Resolve returns a line with n1 to n9 and c1 to c4 in place of the machines' names, wherever the line names one.
func (a Aliases) Resolve(line string) string {
	if !slices.ContainsFunc(a, func(name string) bool { return name != "" && strings.Contains(line, name) }) ||
		strings.Contains(line, "\n") {
		return line
	}
	words := strings.Split(line, " ")
	var at []int // the positions of the words that are not empty
	for i, w := range words {
		if w != "" {
			at = append(at, i)
		}
	}
	if len(at) > 2 && words[at[0]] == "at" {
		at = at[2:]
	}
	if len(at) < 2 {
		return line
	}
	verb, args := words[at[0]], at[1:]
	if verb == "load" || verb == "apiserver" {
		a.resolveEndpoints(words, args)
	}
	a.resolveClient(words, args)
	switch {
	case strings.Contains(memberFirst, " "+verb+" "):
		args = args[:1]
	case verb == "member" && len(args) > 1 && words[args[0]] != "add":
		args = args[1:2]
	case verb == "timers":
		args = args[1:]
	case verb == "expect" || verb == "run":
		a.resolveFacts(words, args)
		args = nil
	case !strings.Contains(membersAll, " "+verb+" "):
		args = nil
	}
	for _, i := range args {
		words[i] = a.resolveList(words[i])
	}
	return strings.Join(words, " ")
}

// resolveEndpoints resolves the flags with which a load or an API server names members. etcdctl takes addresses.
func (a Aliases) resolveEndpoints(words []string, at []int) {
	for k, i := range at {
		switch flag, value, glued := strings.Cut(words[i], "="); {
		case flag != "--endpoint" && flag != "--endpoints" && flag != "--etcd-servers":
		case glued:
			words[i] = flag + "=" + a.resolveList(value)
		case k+1 < len(at):
			words[at[k+1]] = a.resolveList(words[at[k+1]])
		}
	}
}

// resolveClient resolves the --client flag, unless that is inside quotes, and so part of a value.
func (a Aliases) resolveClient(words []string, at []int) {
	var open rune // the quote that has yet to be closed
	for k, i := range at {
		switch flag, value, glued := strings.Cut(words[i], "="); {
		case open != 0 || flag != "--client":
		case glued:
			words[i] = flag + "=" + a.resolveList(value)
		case k+1 < len(at):
			words[at[k+1]] = a.resolveList(words[at[k+1]])
		}
		open = quoteAfter(words[i], open)
	}
}

// quoteAfter returns the quote that is open at the end of a text, given the one that was open at its start.
func quoteAfter(text string, open rune) rune {
	isEscaped := false
	for _, r := range text {
		switch {
		case isEscaped:
			isEscaped = false
		case r == '\\' && open != '\'':
			isEscaped = true
		case r == open:
			open = 0
		case open == 0 && (r == '"' || r == '\''):
			open = r
		}
	}
	return open
}

// resolveList resolves the names in a word such as cp-1,cp-2|cp-3.
func (a Aliases) resolveList(word string) string {
	end := strings.IndexAny(word, ",|>;")
	if end < 0 {
		if i := slices.Index(a, word); i >= 0 && word != "" {
			return sim.Host(i + 1).String()
		}
		return word
	}
	return a.resolveList(word[:end]) + word[end:end+1] + a.resolveList(word[end+1:])
}

// resolveFacts resolves cp-1.up and leader == cp-1. It stops at the first quote, where text begins.
func (a Aliases) resolveFacts(words []string, at []int) {
	for k, i := range at {
		before := func(n int) string { return words[at[max(k-n, 0)]] }
		dot := strings.LastIndexByte(words[i], '.')
		switch {
		case strings.ContainsAny(words[i], `'"`):
			return
		case k >= 3 && strings.HasSuffix(before(3), "value"): // It is compared with a key's value, whatever the key is.
		case k >= 2 && (strings.HasSuffix(before(2), "leader") || strings.HasSuffix(before(2), ".vote")) &&
			(before(1) == "==" || before(1) == "!="):
			words[i] = a.resolveList(words[i])
		case dot > 0 && (k == 0 || slices.Contains([]string{"until", "and", "or", "not"}, before(1))):
			words[i] = a.resolveList(words[i][:dot]) + words[i][dot:]
		}
	}
}
