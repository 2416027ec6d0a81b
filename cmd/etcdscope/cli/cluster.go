package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"strings"
	"sync/atomic"

	"github.com/pkg/browser"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/internal/headless/budget"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/internal/live"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
	"github.com/etcdscope/etcdscope/internal/publish/server"
)

// liveCluster is one run of `etcdscope cluster`.
type liveCluster struct {
	options  *clusterOptions
	streams  Streams
	notices  *notices
	instance *live.Instance
	log      *realtime.Log
	file     *lazyFile // of --record

	trial *trial

	scriptFailed atomic.Bool
	programCode  int
	hasBroken    bool // through no fault of the program
}

// clusterGarbage is the GC percentage. The heap is small and turns over fast, so the default would collect constantly.
const clusterGarbage = 400

// runCluster serves a simulated cluster to real programs, until it is interrupted or its own program has exited.
func runCluster(args []string, s Streams) int {
	o, err := parseClusterOptions(args, s)
	if err != nil {
		return usageError("cluster", err, s)
	}
	if err := o.checkFiles(); err != nil {
		return failure("cluster", err, s)
	}
	defer budget.New(budget.Process{}, o.config.MemoryBudget()).Limit()()

	interrupted, stop := signal.NotifyContext(context.Background(), stopSignals()...)
	defer stop()
	n := newNotices(s.Err)
	defer n.close()
	if o.report {
		return runTrials(interrupted, o, s, n)
	}
	c := &liveCluster{options: o, streams: s, notices: n}
	if err := c.open(interrupted); err != nil {
		return failure("cluster", err, s)
	}
	c.greet()
	return c.serve(interrupted)
}

// serve runs a cluster that is open to its end, and returns the exit code.
func (c *liveCluster) serve(interrupted context.Context) int {
	// The simulation has one thread. A second one for the network would mostly add wakeups: 15% more CPU time.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(clusterGarbage))
	code, err := c.run(interrupted)
	c.programCode = code
	err = errors.Join(err, c.saveRecording())
	if err != nil {
		c.notices.add("etcdscope cluster: " + err.Error())
		c.hasBroken = true
	}
	if code == ok && (err != nil || c.scriptFailed.Load()) {
		return bad
	}
	return code
}

func (c *liveCluster) open(ctx context.Context) (err error) {
	o := c.options
	options := live.Options{Config: o.config, Host: o.host, Port: o.port, Token: o.token, Notify: c.notices.add}
	options.Collects = o.report || o.length > 0
	if o.open {
		files, err := siteFiles(ctx, o.site, c.streams)
		if err != nil {
			return err
		}
		options.Pages = server.Pages(files, nil)
	}

	var record io.Writer
	if o.record != "" {
		c.file = &lazyFile{name: o.record}
		record = c.file
	}
	keeps := o.open || o.savesFailure() && record == nil
	if record != nil || keeps {
		c.log = realtime.NewLog(record, keeps, recording.BytesMax)
		options.Log = c.log
	}

	c.instance, err = live.Open(options)
	if isPortBusy(err, runtime.GOOS) {
		return fmt.Errorf("%w\nIs etcd running? Choose other ports with --port, or pass --port 0 to pick free ones", err)
	}
	if err != nil || c.file == nil {
		return err
	}
	if err := c.file.create(); err != nil {
		c.instance.Close()
		return err
	}
	return nil
}

// greet prints what a shell can evaluate on standard output, and everything else on standard error.
func (c *liveCluster) greet() {
	o, errOut := c.options, c.streams.Err
	_, _ = fmt.Fprintf(errOut, "Simulating etcd %s with %s. It is for learning and testing: the data is only in memory.\n",
		o.config.Version.Traits().Release, api.Count(o.config.Members, "member"))
	topology, _ := o.config.Topology() // The cluster has started from it.
	for site := range topology.Len() {
		var machines []string
		for _, h := range topology.Hosts[site].List() {
			machines = append(machines, h.String())
		}
		_, _ = fmt.Fprintf(errOut, "In %s: %s\n", topology.Names[site], cmp.Or(strings.Join(machines, " "), "nothing"))
	}
	if !o.host.IsLoopback() {
		_, _ = fmt.Fprintf(errOut, "Anyone who can reach %v can read and write its keys. Nothing is encrypted.\n", o.host)
	}
	if o.record != "" {
		_, _ = fmt.Fprintf(errOut, "Recording up to %s to %s. It will contain the programs' keys, values and passwords.\n",
			config.Size(recording.BytesMax), o.record)
	}

	if o.open {
		page := c.instance.PageURL()
		_, _ = fmt.Fprintf(errOut, "The cluster is shown at %s\n", page)
		browser.Stdout, browser.Stderr = io.Discard, io.Discard
		go func() {
			if browser.OpenURL(page) != nil {
				c.notices.add("Could not start a browser. Open that address yourself.")
			}
		}()
	}

	if len(o.program) == 0 {
		_, _ = fmt.Fprintln(errOut)
		_, _ = io.WriteString(c.streams.Out, assignments(c.instance.Environment(), runtime.GOOS, os.Getenv))
		_, _ = fmt.Fprint(errOut, "\nType a fault here, such as \"crash leader\", or \"help\" for more. Ctrl+C stops the "+
			"cluster.\n")
	}
}

// run returns the exit code of the program, if there is one.
func (c *liveCluster) run(interrupted context.Context) (code int, err error) {
	running, stop := context.WithCancel(context.Background())
	defer stop()
	stopped := make(chan error, 1)
	go func() { stopped <- c.instance.Run(running) }()
	scriptEnded := c.startScript()
	c.trial = c.startTrial()

	if len(c.options.program) > 0 {
		code, err = c.runProgram(interrupted, stopped)
	} else {
		go c.readTerminal(running, func() {
			c.trial.conclude()
			stop()
		})
		select {
		case <-interrupted.Done():
		case <-c.trial.timeUp:
		case failure := <-stopped:
			stopped <- failure
		}
	}

	c.trial.conclude()
	stop()
	err = errors.Join(err, <-stopped)
	<-scriptEnded
	c.checkMissedFaults()
	return code, err
}

func (c *liveCluster) saveRecording() error {
	if c.file == nil {
		return nil
	}
	end, err := c.log.Close()
	if err := errors.Join(err, c.file.Close()); err != nil {
		return fmt.Errorf("the recording is incomplete: %w", err)
	}
	c.notices.add(fmt.Sprintf("Saved %.1f s to %s: journal %s  state %s", float64(end.At)/1e6, c.file.name, end.Journal,
		end.State))
	return nil
}

// lazyFile is created only when the cluster is sure to start, so that a mistake leaves no file behind.
// What is written before that stays in the log's buffer.
type lazyFile struct {
	*os.File
	name string
}

func (f *lazyFile) create() (err error) {
	f.File, err = os.OpenFile(f.name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
		_ = f.Chmod(0o600) // It may have existed, empty. Some file systems have no modes.
	}
	return nil
}
