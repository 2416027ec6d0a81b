// Package shell reads what people type into a terminal as a POSIX shell reads it, and carries it out.
//
//   - Read reads text into a Program: words with their quotes, variables and command substitutions, pipes, lists,
//     here-documents. What of a shell it does not carry out is refused by name, with what to do instead, before
//     anything has happened.
//   - OutlineOf describes any text with the same reader, whether or not it can be run.
//   - A Session is a program that is being carried out, with its variables. Next returns what it has printed and which
//     command it wants carried out next; Answer gives it what that command printed. Nobody is called, so that a command
//     can take its time: simulated time.
//   - Filters (grep, cut, jq …) are functions of their input. What cannot be a function, a program of the machine,
//     there is not.
//
// A session is a value and can be cloned. It does not keep a stack: a list such as `rev=$(etcdctl … | grep …) &&
// etcdctl compact $rev` is carried out from its beginning whenever an answer has come, with the answers so far at hand,
// and stops at the first that is still to come.
//
// The package does not know what etcdctl does with its arguments (core/script) or what it prints (core/ctl).
//
// A few rare cases differ from the real tools. tail -1 accepts several files, and a printf format may end in %. A sed
// range does not begin if its first line was deleted. du counts a file twice if two of its arguments contain it, and
// journalctl -u kubelet ignores -o.
//
// Reading order: syntax.go, line.go, scan.go, read.go, word.go, brace.go and flow.go (the grammar; flow.go has loops
// and if whole), notation.go and prose.go (what people paste beside it), check.go, refuse.go and unsimulated.go
// (what is refused), outline.go;
// session.go, carrier.go, expand.go, wanted.go, command.go (which command is meant: sudo, environments), container.go
// and ps.go (kubectl exec, docker, crictl), host.go, fileops.go and ls.go (files), service.go (systemctl, etcd),
// machine.go, builtin.go, options.go, printf.go, test.go, loop.go,
// clock.go, exec.go, file.go; redirect.go, output.go, textfile.go, source.go, editor.go, dd.go and scp.go (text files),
// alias.go, jobs.go, sudo.go; then filter.go, operands.go, flags.go and the filters: grep.go, awk.go, columns.go,
// wc.go, hexdump.go, jq.go, sed.go, sort.go, arithmetic.go, tr.go.
package shell
