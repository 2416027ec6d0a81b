// Package cli is the command line of etcdscope: it reads arguments, calls internal/publish/server,
// internal/headless/runner and internal/headless/swarm, and prints.
//
// Main picks a subcommand; each has a file of its name. All of them take their streams as an argument, so that a test
// can be their terminal.
package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/live/control"
)

// Streams are what the program reads and writes.
type Streams struct {
	In       io.Reader
	Out, Err io.Writer
}

// The exit codes.
const (
	ok    = 0
	bad   = 1 // an expectation failed or a rule is broken
	usage = 2 // the arguments or the script make no sense
)

var subcommands = []struct {
	name, operands, text string
	run                  func(args []string, s Streams) int
}{
	{"serve", "", "Open the simulator in your browser, or host a class", serveSite},
	{"cluster", "[-- COMMAND]", "Run a cluster in real time, for real programs", runCluster},
	{"backup", "| restore FILE", "Copy the server's runs and classes to a file, or back", backup},
	{"restore", "", "", restore}, // It shares a line, so that the list fits a terminal of 24.
	{"run", "FILE", "Run a script and print a transcript (- reads stdin)", runScript},
	{"check", "FILE.md...", "Run a tutorial's code blocks and compare their output", checkTutorials},
	{"hash", "FILE", "Print the hashes of a script's run", hash},
	{"export", "--as FORMAT FILE", "Export a script's run as a trace, diagram or picture", exportRun},
	{"render", "FILE", "Draw a figure's script as an SVG or PNG", render},
	{"import", "FILE", "Replay a trace or a recording and compare the result", importTrace},
	{"config", "FILE", "Turn etcd's manifest or flags into script settings", importConfig},
	{"plan", "", "Size etcd for a Kubernetes cluster", planCluster},
	{"diagnose", "[FILE...]", "Find likely causes in a real cluster's logs", diagnoseCluster},
	{"inspect", "FILE", "Check a real snapshot, and show what fills it", inspectSnapshot},
	{"lesson", "check FILE...", "Check lesson files", lessonCheck},
	{"swarm", "", "Search for safety violations with random faults", swarmRuns},
	{"article", "| bench", "Check an article's claims, or the simulator's speed", articleClaims},
	{"bench", "", "", bench},
}

// Main carries out a command line and returns the exit code.
func Main(args []string, s Streams) int {
	for _, stream := range []*io.Writer{&s.Out, &s.Err} {
		if isTerminal(*stream) {
			guarded := &terminalWriter{terminal: unescaped(*stream)}
			defer guarded.flush()
			*stream = guarded
		}
	}

	if len(args) == 0 {
		fmt.Fprint(s.Err, overview())
		return usage
	}
	for _, c := range subcommands {
		if c.name == args[0] {
			return c.run(args[1:], s)
		}
	}
	switch args[0] {
	case "version", "-version", "--version":
		if asksForHelp(args[1:]) {
			printHelp(s.Out, "version", flags("version", s))
		} else {
			fmt.Fprintln(s.Out, version.Current)
		}
		return ok
	case "help", "-h", "-help", "--help":
		if len(args) == 1 && args[0] != "help" {
			fmt.Fprint(s.Out, overview())
			return ok
		}
		return help(args[1:], s)
	}
	fmt.Fprintf(s.Err, "etcdscope: unknown command %q\n\n%s", args[0], overview())
	return usage
}

func overview() string {
	var b strings.Builder
	b.WriteString("Usage: etcdscope [--version] COMMAND [flags]\n\n" +
		"Simulates etcd clusters. Each of these commands has its own --help.\n\n")
	line := func(command, text string) { fmt.Fprintf(&b, "  %-25s%s\n", command, text) }
	for _, c := range subcommands {
		if c.text != "" {
			line(c.name+" "+c.operands, c.text)
		}
	}
	line("help [COMMAND]", "Describe the script language, or one of its commands")
	b.WriteString("Examples:\n  etcdscope serve --open\n")
	return b.String()
}

// help prints the whole language, or what there is to say about one verb.
func help(args []string, s Streams) int {
	if len(args) == 0 {
		fmt.Fprint(s.Out, overview()+"\nScript language\n\n"+script.Help())
		return ok
	}
	if asksForHelp(args) {
		flags("help", s).Usage()
		return usage
	}
	ownHelp := []string{"serve", "cluster", "backup", "restore", "diagnose", "inspect"}
	if len(args) == 1 && slices.Contains(ownHelp, args[0]) {
		return Main([]string{args[0], "--help"}, s)
	}
	text, err := control.Describe(strings.Join(args, " "))
	if err != nil {
		fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
		return usage
	}
	fmt.Fprint(s.Out, text)
	return ok
}
