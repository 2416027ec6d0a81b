// Package script is the command language of etcdscope: what a person types into the console, what a button press,
// a link and the tape hold, and what a lesson or a test is written in.
//
// It holds values only. There are two kinds, and nothing here carries one out:
//
//   - a Command changes the world: put, crash, split, delay … Its String is the canonical text, and Parse reads that
//     text back to the same value. What etcdctl can do is written as etcdctl writes it; a Call holds one call of
//     core/api.
//   - a Statement is a line of a script: a command, a command at a given time, the config line, run, or expect.
//     An Expr is what expect and "run until" compare: facts of the world that the caller looks up.
//
// Every mistake is an *Error that names the line, the column, and what was expected there.
//
// Reading order:
//
//   - words.go cuts a line into words, quote.go is its inverse, reader.go takes them one by one; error.go, limit.go and
//     name.go are for all;
//   - command.go and etcdctl.go are the commands, with those about one topic in load.go, setting.go, disaster.go,
//     compactor.go, described.go, kubernetes.go and shell.go;
//   - verb.go and flag.go are the tables that parsing, help and completion share: parse.go, complete.go, suggest.go;
//   - args.go reads a line as etcdctl does (args*.go by command), txn.go a transaction;
//   - statement.go, expr.go and fact.go build scripts on them.
package script
