package cli

import (
	"flag"
	"io"
	"slices"

	"github.com/etcdscope/etcdscope/cmd/internal/helptext"
)

const (
	stdinNote       = "If FILE is -, it is read from standard input."
	dataNote        = "Without --data, it uses the same database as \"etcdscope serve\".\n"
	environmentNote = "Each flag has an environment variable, such as ETCDSCOPE_DATA for --data."
)

// helps has the --help of each command. A test runs the examples.
var helps = map[string]helptext.Command{
	"serve": {
		About:    "Serves the simulator with its lessons, shared runs and classes.",
		Note:     environmentNote,
		Examples: []string{"etcdscope serve --open", "etcdscope serve --classroom"},
	},
	"cluster": {
		Operands: "[SETTING=VALUE...] [-- COMMAND]",
		About: "Runs a simulated cluster in real time, with a port for each member. With a COMMAND, it runs that " +
			"against the cluster and returns its exit code, or 1 if a line of the script fails or a fault never " +
			"runs. With --chaos, it injects faults by itself, and reports what they did to the program. A report " +
			"with a suspicion, or in which nothing was tested, also exits with 1.",
		Note: "A script starts at once, so its faults can be over before go test has even compiled. Time them with " +
			"run instead of at, and wait for the program's first request by beginning with:\n" + waitForProgram,
		Examples: []string{"etcdscope cluster --open members=5",
			"etcdscope cluster --chaos --runs 10 --for 30s -- go run .",
			"etcdscope cluster --script faults.etcd -- go test -count=1"},
	},
	"backup": {
		Operands: "FILE",
		About:    "Copies the server's shared runs and classes to a new FILE. It is safe to run while the server is up.",
		Note:     dataNote + environmentNote,
		Examples: []string{"etcdscope backup monday.db"},
	},
	"restore": {
		Operands: "FILE",
		About: "Replaces the server's database with the backup in FILE, and keeps the old one in a directory next to " +
			"it. Stop the server first.",
		Note:     dataNote + environmentNote,
		Examples: []string{"etcdscope restore monday.db"},
	},
	"run": {
		Operands: "FILE",
		About: "Runs a script on a simulated cluster and prints a transcript. It exits with 1 if an expectation fails " +
			"or a safety rule is violated. To learn the script language, run \"etcdscope help\".",
		Note:     stdinNote,
		Examples: []string{"etcdscope run failover.etcd", "etcdscope run --logs --only n1 failover.etcd"},
	},
	"check": {
		Operands: "FILE.md...",
		About: "Runs the code blocks of each Markdown or HTML file in a simulated cluster of its own, as Run does on " +
			"a page with etcd-run.js. It exits with 1 if a command fails, or prints something other than the file " +
			"shows. It exits with 3 if a page could not be checked: none of its commands ran, they ran on a stand-in " +
			"for its own cluster, or an address or a scheme had to be guessed. Anything else that is guessed, skipped " +
			"or not simulated is reported, but fails only with --strict. Nothing runs on this machine.",
		Note: stdinNote,
		Examples: []string{"etcdscope check tutorial.md", "etcdscope check --plan tutorial.md",
			"etcdscope check --strict --json --config version=3.6 tutorial.md"},
	},
	"hash": {
		Operands: "FILE",
		About: "Runs a script and prints the hashes of its events and its final state. Two runs with the same hashes " +
			"behaved identically.",
		Note:     stdinNote,
		Examples: []string{"etcdscope hash failover.etcd"},
	},
	"export": {
		Operands: "--as FORMAT FILE",
		About:    "Runs a script and prints the run as a trace, a diagram, a client history or a picture.",
		Note:     stdinNote,
		Examples: []string{"etcdscope export --as trace failover.etcd > failover.jsonl",
			"etcdscope export --as svg --view quorum --at 1s failover.etcd > quorum.svg"},
	},
	"render": {
		Operands: "FILE",
		About: "Draws a walkthrough or the script of an <etcd-scope> figure as an SVG, a PNG or an animated GIF, " +
			"or saves the previews that let the figure answer while its engine loads. The script's title, view and " +
			"controls lines apply unless a flag replaces them.",
		Note: stdinNote,
		Examples: []string{"etcdscope render --view keys -o keys.svg keys.etcd",
			"etcdscope render -o failover.gif failover.etcd",
			"etcdscope render --steps -o failover.png failover.etcd",
			"etcdscope render --view keys -o keys.json keys.etcd"},
	},
	"import": {
		Operands: "FILE",
		About: "Replays a trace that \"etcdscope export --as trace\" wrote, and reports the first line that differs. " +
			"For a recording of \"etcdscope cluster\", it compares the hashes.",
		Note:     stdinNote,
		Examples: []string{"etcdscope import failover.jsonl"},
	},
	"config": {
		Operands: "FILE",
		About: "Turns etcd's manifest, Compose file, config file, systemd unit or command line, or the configuration of " +
			"kubeadm, k3s or Talos, into the config line of a script. It lists what it assumed and the flags that it ignored, " +
			"and leaves out passwords and tokens.",
		Note:     stdinNote,
		Examples: []string{"etcdscope config etcd.yaml"},
	},
	"plan": {
		About: "Recommends an etcd cluster for a workload, and checks the machines that you describe against each " +
			"limit. Flags that you leave out take their values from the preset.",
		Examples: []string{"etcdscope plan --nodes 800", "etcdscope plan --size small --quota 4Gi --iops 500 --csv"},
	},
	"diagnose": {
		Operands: "[FILE...]",
		About: "Finds the likely causes of a real cluster's failure. The files can hold any mix of etcd logs, metrics, " +
			"flags, error messages, and the output of etcdctl endpoint status, endpoint health, member list and alarm list.",
		Note:     "With no FILE, or with -, it reads standard input.",
		Examples: []string{"etcdscope diagnose etcd.log", "etcdscope diagnose --script top etcd.log > incident.etcd"},
	},
	"inspect": {
		Operands: "FILE",
		About: "Checks an etcd snapshot or data directory, also in a .gz, .tar, .tar.gz or .zip, and shows what fills it. " +
			"It never writes or locks anything, so etcd can keep running. It exits with 1 if the database is damaged or has " +
			"a CORRUPT alarm.",
		Note: "The limits are 32 GiB, 10 million keys and 100 million revisions.",
		Examples: []string{"etcdscope inspect etcd.db", "etcdscope inspect etcd.db --find coredns",
			"etcdscope inspect etcd.db --key /registry/namespaces/shop --raw > shop.bin"},
	},
	"lesson check": {
		Operands: "FILE...",
		About: "Takes each lesson as a student would, prints which answer the run proves, and reports any mistake in " +
			"the lesson or its text.",
		Examples: []string{"etcdscope lesson check lessons/S1.txt"},
	},
	"swarm": {
		About: "Runs random workloads with random faults, and checks every safety rule. It saves a minimal script for " +
			"each violation, and exits with 1 if there is one.",
		Examples: []string{"etcdscope swarm --runs 100 --seed 1", "etcdscope swarm --off election-restriction"},
	},
	"article": {
		About: "Measures the claims of the article \"etcd Architecture Deep Dive\" in the simulator, and reports which " +
			"of them hold.",
		Examples: []string{"etcdscope article"},
	},
	"bench": {
		About:    "Measures how fast this machine simulates a cluster and rewinds a run, and prints Markdown tables.",
		Examples: []string{"etcdscope bench"},
	},
	"version": {
		About:    "Prints the version of etcdscope.",
		Examples: []string{"etcdscope version"},
	},
	"help": {
		Operands: "[COMMAND]",
		About:    "Describes the script language, or one of its commands.",
		Examples: []string{"etcdscope help", "etcdscope help lease grant"},
	},
}

// printHelp prints the help of a command, whose flags are in f.
func printHelp(w io.Writer, command string, f *flag.FlagSet) {
	help := helps[command]
	help.Name = "etcdscope " + command
	help.Print(w, f)
}

// asksForHelp is for the commands that parse no flags.
func asksForHelp(args []string) bool {
	return slices.ContainsFunc(args, func(arg string) bool { return arg == "-h" || arg == "-help" || arg == "--help" })
}
