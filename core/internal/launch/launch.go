// Package launch reads etcd's configuration from a command line, the environment and a config file, in the way that
// etcd does before it touches a port or its data directory (etcdmain/config.go, embed/config.go).
//
// Read parses, Options.Validate applies etcd's checks, and Options.Tuning separates what is simulated from what is not.
package launch

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Options is what etcd has made of its command line. It does not change once Read has returned it.
type Options struct {
	Args    []string         // the command line, without the program
	Given   script.EtcdFlags // from whichever source counts
	Unused  []string         // flags, variables and keys that etcd itself ignores
	Version version.Etcd

	fromFile bool
}

// Exit is the end of a process that does not get as far as serving.
type Exit struct {
	Code    int
	Stdout  string
	Message string // of the log line that has Error; "" if Error is printed by itself
	Error   string
	Refusal *unsupported.Error // if set, the simulator cannot tell what etcd would do

	PeerError string   // why a peer did not answer, if its handshake failed
	Advice    msg.Text // for a person at a terminal
}

// The messages under which etcd logs why it exits.
const (
	BadFlags    = "failed to verify flags"
	StartFailed = "discovery failed"
)

// NoPeerAnswers is the error of a member that wants to join a cluster and reaches none of it.
const NoPeerAnswers = "cannot fetch cluster info from peer urls: " +
	"could not retrieve cluster information from the given URLs"

// UseMachines is what to do about a command line that needs the hosts setting.
const UseMachines = "To start members by hand, begin a new run with: config hosts=empty"

// Failed returns the exit of a process whose flags were valid.
func Failed(why string) *Exit { return &Exit{Code: 1, Message: StartFailed, Error: why} }

// Refused returns the exit for something that is not simulated.
func Refused(what, instead string) *Exit {
	return &Exit{Code: unsupported.Exit, Refusal: &unsupported.Error{What: what, Instead: instead}}
}

func invalid(why string) *Exit { return &Exit{Code: 1, Message: BadFlags, Error: why} }

func misused(why string) *Exit { return &Exit{Code: 2, Error: why} }

// Reason returns the error as one line.
func (e *Exit) Reason() string {
	switch {
	case e.Refusal != nil:
		return e.Refusal.Error()
	case e.Message == "":
		return e.Error
	}
	return e.Message + ": " + e.Error
}

// Lines returns the Reason, after any warning that explains it.
func (e *Exit) Lines() []string {
	if e.PeerError == "" {
		return []string{e.Reason()}
	}
	return []string{"failed to get cluster response: " + e.PeerError, e.Reason()}
}

// Files returns the contents of a file that the process can see.
type Files func(name string) (text string, found bool)

// Read returns the options of a process, or how it exits. The environment is a list of NAME=VALUE.
func Read(args, env []string, files Files, v version.Etcd) (*Options, *Exit) {
	if len(args) > 0 && (args[0] == "gateway" || args[0] == "grpc-proxy") {
		return nil, Refused("etcd "+args[0], "Give etcdctl the members' own addresses with --endpoints.")
	}

	o := &Options{Args: args, Version: v}
	if exit := o.readArguments(); exit != nil {
		return nil, exit
	}
	if o.On("version") {
		return nil, &Exit{Stdout: "etcd Version: " + v.Traits().Release + "\n"}
	}

	var exit *Exit
	if name := cmp.Or(o.Given.Get("config-file"), lookup(env, "ETCD_CONFIG_FILE")); name != "" {
		exit = o.readFile(name, files)
	} else {
		exit = o.readEnvironment(env)
	}
	if exit != nil {
		return nil, exit
	}
	return o, nil
}

func (o *Options) minor() int64 { return o.Version.Traits().Minor }

// Has reports whether a flag was given, even with an empty value.
func (o *Options) Has(name string) bool { return strings.Contains("\n"+string(o.Given), "\n"+name+"=") }

// Get returns a flag's value in its usual spelling, or its default.
func (o *Options) Get(name string) string {
	if !o.Has(name) {
		return etcdflag.Default(name)
	}
	value, _ := etcdflag.TypeOf(name).Parse(o.Given.Get(name)) // Read has checked it.
	return value
}

// On reports whether a switch is on.
func (o *Options) On(name string) bool { return o.Get(name) == "true" }

// URLs returns the value of a flag that lists URLs, in etcd's order.
func (o *Options) URLs(name string) string {
	sorted, _ := hosts.CheckURLs(strings.Split(o.Get(name), ",")) // Read has checked them, unless there are none.
	return strings.Join(slices.Compact(sorted), ",")
}

// DataDir returns the data directory, which may be relative.
func (o *Options) DataDir() string { return cmp.Or(o.Get("data-dir"), o.Get("name")+".etcd") }

// Joins reports whether a member without data joins a cluster, instead of founding one.
func (o *Options) Joins() bool { return o.Get("initial-cluster-state") == "existing" }

// InitialCluster returns --initial-cluster. Its default follows the peer URLs only if the member has a name of its own.
func (o *Options) InitialCluster() string {
	name, listed := o.Get("name"), o.Get("initial-cluster")
	if name == etcdflag.Default("name") || listed != etcdflag.Default("initial-cluster") {
		return listed
	}
	prefix := cmp.Or(name, etcdflag.Default("name")) + "="
	return prefix + strings.ReplaceAll(o.URLs("initial-advertise-peer-urls"), ",", ","+prefix)
}

// listenFlags has the flag for each service.
var listenFlags = [...]string{
	hosts.Peers:   "listen-peer-urls",
	hosts.Clients: "listen-client-urls",
	hosts.Metrics: "listen-metrics-urls",
}

// Listeners returns the ports that the process binds, in order.
func (o *Options) Listeners() (list []hosts.Listener) {
	for service := hosts.Peers; service <= hosts.Metrics; service++ {
		var bound []string
		for url := range strings.SplitSeq(o.URLs(listenFlags[service]), ",") {
			_, address, _ := strings.Cut(url, "://")
			if i := slices.Index(bound, address); service == hosts.Clients && i >= 0 {
				list[len(list)-len(bound)+i].AlsoTLS = true // http sorts before https.
			} else if url != "" {
				list = append(list, hosts.Listener{Address: hosts.Parse(url), Serves: service})
				bound = append(bound, address)
			}
		}
	}
	return list
}
