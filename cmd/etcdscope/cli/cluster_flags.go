package cli

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/netip"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/live"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

type clusterOptions struct {
	host                netip.Addr
	port                int
	open                bool
	token, site, record string
	scriptFile          string

	chaos      bool
	runs       int
	length     time.Duration // of --for
	report     bool
	strict     bool // a suspicion fails the run, and so does a test that has not taken place
	reportFile string

	config  config.Config
	script  []script.Statement
	program []string
}

const defaultPort = 2379

// tokenMin keeps a token from being guessed.
const tokenMin = 8

func parseClusterOptions(args []string, s Streams) (*clusterOptions, error) {
	o := clusterOptions{host: netip.AddrFrom4([4]byte{127, 0, 0, 1})}
	f := flags("cluster", s)
	f.SetOutput(io.Discard) // The caller reports errors.
	f.IntVar(&o.port, "port", defaultPort, "the first member's `PORT`; 0 picks free ports")
	f.StringVar(&o.scriptFile, "script", "", "run the script in `FILE` in real time")
	f.BoolVar(&o.chaos, "chaos", false, "inject faults that the seed setting chooses, and report on the program")
	f.IntVar(&o.runs, "runs", 1, "try `N` seeds, and stop at the first failure")
	f.Func("for", "stop the program this `TIME` after its first request, such as 30s", func(text string) (err error) {
		const longest = 12 * time.Hour
		o.length, err = time.ParseDuration(text)
		if err != nil || o.length < time.Second || o.length > longest {
			return errors.New("use a time from 1s to 12h, such as 30s")
		}
		return nil
	})
	f.BoolVar(&o.report, "report", false, "report on the program without --chaos too")
	f.StringVar(&o.reportFile, "report-json", "", "also save the report to `FILE` as JSON")
	f.BoolVar(&o.strict, "strict", true, "exit with 1 on a suspicion, a fault that never ran, or if nothing was "+
		"tested; --strict=false turns that off")
	f.BoolVar(&o.open, "open", false, "show the cluster in your browser")
	f.StringVar(&o.record, "record", "", "save the run to `FILE`, with the programs' data")
	f.StringVar(&o.token, "token", "", "the `TEXT` that control requests need (default random)")
	f.StringVar(&o.site, "site", "", "with --open, serve the site in `DIR`")
	f.Func("host", "listen on this `IP` address instead of loopback", func(text string) (err error) {
		o.host, err = netip.ParseAddr(text)
		if err != nil {
			return errors.New("use an IP address, such as 0.0.0.0")
		}
		return nil
	})

	dashes := slices.Index(args, "--")
	if dashes >= 0 {
		args, o.program = args[:dashes], args[dashes+1:]
	}
	settings, err := operands(f, args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		printHelp(s.Out, "cluster", f)
		return nil, err
	case err != nil:
		return nil, cmp.Or(settingAsFlag(f, args), err)
	case o.port != 0 && (o.port < 2 || o.port > live.PortMax):
		return nil, fmt.Errorf("--port must be 0, or from 2 to %d", live.PortMax)
	case o.token != "" && len(o.token) < tokenMin:
		return nil, fmt.Errorf("--token must have at least %d characters", tokenMin)
	case dashes >= 0 && len(o.program) == 0:
		return nil, errors.New("a command must follow --")
	}
	if err := cmp.Or(o.checkChaos(), o.configure(settings, s)); err != nil {
		return nil, err
	}
	asksForStrict := false // Only a report has suspicions to be strict about.
	f.Visit(func(given *flag.Flag) { asksForStrict = asksForStrict || given.Name == "strict" && o.strict })
	o.report = o.report || o.chaos || asksForStrict || o.reportFile != "" || o.runs > 1
	if len(o.program) > 0 {
		_, err = exec.LookPath(o.program[0])
	}
	return &o, err
}

func (o *clusterOptions) checkChaos() error {
	switch {
	case o.chaos && o.scriptFile != "":
		return errors.New("--chaos writes its own script, so it cannot be combined with --script. " +
			"For a report on a script's faults, use --report")
	case o.reportFile == "-":
		return errors.New("--report-json needs a file, because standard output belongs to the program")
	case o.runs < 1:
		return errors.New("--runs must be at least 1")
	case o.runs == 1:
		return nil
	case len(o.program) == 0:
		return errors.New("--runs needs a command to run, after --")
	case o.open || o.record != "":
		return errors.New("--open and --record follow a single run. With --runs, the run that fails is recorded anyway")
	}
	return nil
}

// settingAsFlag returns an error for the first setting that is written like one of etcd's flags, if there is one.
func settingAsFlag(f *flag.FlagSet, args []string) error {
	for i, arg := range args {
		name, value, hasValue := strings.Cut(arg, "=")
		key := strings.TrimLeft(name, "-")
		if key == name || f.Lookup(key) != nil || script.SettingOf(key) == nil {
			continue
		}
		following := args[i+1:]
		if hasValue {
			following = []string{value}
		}
		return fmt.Errorf("%s is a setting, not a flag. Write it as %s", key, asSetting(key, following))
	}
	return nil
}

// asSetting returns KEY=VALUE, where the value is the first of the following arguments if that can be one.
func asSetting(key string, following []string) string {
	if len(following) == 0 || strings.HasPrefix(following[0], "-") {
		return key + "=VALUE"
	}
	other, _, isPair := strings.Cut(following[0], "=")
	if isPair && script.SettingOf(other) != nil {
		return key + "=VALUE"
	}
	return key + "=" + following[0]
}

// configure reads the script and the settings. Those on the command line override the script's.
func (o *clusterOptions) configure(settings []string, s Streams) error {
	var pairs []config.Pair
	set := func(key, value string) {
		pairs = slices.DeleteFunc(pairs, func(p config.Pair) bool { return p.Key == key })
		pairs = append(pairs, config.Pair{Key: key, Value: value})
	}

	if o.scriptFile != "" {
		line, err := o.readScript(s)
		if err != nil {
			return err
		}
		for _, p := range line.Pairs {
			set(p.Key, p.Value)
		}
	}
	for i, setting := range settings {
		key, value, isPair := strings.Cut(setting, "=")
		if !isPair && script.SettingOf(key) != nil {
			return fmt.Errorf("%s is a setting. Write it as %s", key, asSetting(key, settings[i+1:]))
		}
		if !isPair {
			return fmt.Errorf("%q is not a setting such as members=5. To run a program, put -- before it", setting)
		}
		set(key, value)
	}

	var err error
	o.config, err = config.Parse(pairs)
	if err != nil {
		return err
	}
	if unknown := script.CheckSites(o.script, o.config.Placement.Names()); unknown != nil {
		return o.locate(unknown)
	}
	return nil
}

// readScript returns the script's config line, and keeps the rest.
func (o *clusterOptions) readScript(s Streams) (line script.Config, err error) {
	text, err := read(o.scriptFile, s.In)
	if err != nil {
		return line, err
	}
	o.script, err = realtime.Parse(text)
	if err == nil && len(o.script) == 0 {
		return line, fmt.Errorf("%s: the script has no commands", o.scriptFile)
	}
	if err == nil {
		if first, is := o.script[0].(script.Config); is {
			line, o.script = first, o.script[1:]
		}
		err = realtime.Check(o.script)
	}

	mistakes, hasPlaces := errors.AsType[script.Errors](err)
	if !hasPlaces {
		return line, err
	}
	return line, o.locate(mistakes)
}

// locate puts the script's name before each of its mistakes.
func (o *clusterOptions) locate(mistakes script.Errors) error {
	var all []error
	for _, e := range mistakes {
		all = append(all, fmt.Errorf("%s:%d:%d: %s", o.scriptFile, e.Line, e.Col, e.Sentence()))
	}
	return errors.Join(all...)
}
