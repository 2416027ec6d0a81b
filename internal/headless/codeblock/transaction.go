package codeblock

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// The input of etcdctl txn, as it appears in a terminal: three lists with blank lines after them, and with -i a
// heading above each.

var (
	txnHeadings = []string{"compares:", "success requests", "failure requests"}
	comparison  = lazy.Regexp(`^\w+ ?\(.*\) *[=<>!]`)
	operation   = lazy.Regexp(`^(?:get|put|del|delete) `)
	txnComment  = lazy.Regexp(`(?:^|\s+)(?:#|//|<-|←)[^"]*$`)
)

// TransactionHeading returns the number of the list that a line is etcdctl's heading for, or -1.
func TransactionHeading(line string) int {
	return slices.IndexFunc(txnHeadings, func(heading string) bool { return strings.HasPrefix(line, heading) })
}

// readTransaction reads the lines after a txn command, and returns a here-document, or "" if they are not its input.
func (r *reader) readTransaction() string {
	var lists [3]string
	list, last, headed := 0, r.at, false
	for at := r.at + 1; at < len(r.lines); at++ {
		raw := strings.TrimSpace(r.lines[at])
		line := txnComment().ReplaceAllString(raw, "")
		heading := TransactionHeading(line)
		switch {
		case heading >= 0:
			list, headed = heading, true
		case raw == "" && !headed && list < 2 && lists[list] != "":
			list++
			continue
		case line == "":
			continue
		case comparison().MatchString(line) && list == 0:
			lists[0] += line + "\n"
		case operation().MatchString(line):
			list = max(list, 1)
			lists[list] += line + "\n"
		default:
			return r.endTransaction(lists, last)
		}
		last = at
	}
	return r.endTransaction(lists, last)
}

func (r *reader) endTransaction(lists [3]string, last int) string {
	if last == r.at {
		return ""
	}
	r.at = last
	r.block.Plain = false
	return " <<'EOF'\n" + strings.Join(lists[:], "\n") + "\nEOF"
}
