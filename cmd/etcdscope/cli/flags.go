package cli

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/textfile"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
)

// flags makes a set of flags that prints mistakes to the user and leaves the exit code to us.
func flags(name string, s Streams) *flag.FlagSet {
	f := flag.NewFlagSet("etcdscope "+name, flag.ContinueOnError)
	f.SetOutput(s.Err)
	f.Usage = func() { printHelp(f.Output(), name, f) }
	return f
}

// operands reads flags wherever they are among the arguments, and returns the other arguments.
func operands(f *flag.FlagSet, args []string) (rest []string, err error) {
	for {
		if err := f.Parse(args); err != nil {
			return nil, err
		}
		if f.NArg() == 0 {
			return rest, nil
		}
		rest, args = append(rest, f.Arg(0)), f.Args()[1:]
	}
}

// parse is operands for a command that takes a fixed number of them.
func parse(f *flag.FlagSet, args []string, want int) (rest []string, err error) {
	rest, err = operands(f, args)
	if err != nil {
		return nil, err
	}
	if len(rest) != want {
		fmt.Fprintf(f.Output(), "%s: wrong number of arguments: expected %d, got %d\n", f.Name(), want, len(rest))
		f.Usage()
		return nil, errors.New("wrong number of arguments")
	}
	return rest, nil
}

// begin reads a script and makes its world. It prints what is wrong with it, each mistake with its place.
func begin(file string, o runner.Options, s Streams) (*runner.Runner, bool) {
	text, err := read(file, s.In)
	if err != nil {
		fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
		return nil, false
	}
	line, _, _ := strings.Cut(text, "\n")
	if made, is := strings.CutPrefix(line, version.ScriptHeader); is && made != version.Model {
		fmt.Fprintf(s.Err, "%s: this script was written for model %s, so it may run differently on model %s\n", file, made,
			version.Model)
	}
	list, err := shell.Script(text)
	if err == nil && len(list) == 0 {
		fmt.Fprintf(s.Err, "%s: the script has no commands\n", file)
	}
	if err == nil {
		var r *runner.Runner
		if r, err = runner.Begin(list, o); err == nil {
			return r, true
		}
	}
	var errs script.Errors
	if !errors.As(err, &errs) {
		fmt.Fprintf(s.Err, "etcdscope: %s: %v\n", file, err)
		return nil, false
	}
	for _, e := range errs {
		fmt.Fprintf(s.Err, "%s:%d:%d: %s\n", file, e.Line, e.Col, e.Sentence())
	}
	return nil, false
}

func read(file string, in io.Reader) (string, error) {
	if file != "-" {
		opened, err := os.Open(file)
		if err != nil {
			return "", err
		}
		defer opened.Close()
		in = opened
	}
	buffered := bufio.NewReader(in)
	if startsRecording(buffered) {
		return "", fmt.Errorf("%s is a recording. Drop it on the simulator's page, or check it with etcdscope import", file)
	}
	text, err := textfile.Read(buffered, script.ScriptBytesMax)
	if err != nil {
		return "", fmt.Errorf("%s: %w", file, err)
	}
	return text, nil
}
