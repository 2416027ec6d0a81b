package launch

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
)

// Validate returns how etcd exits if its flags do not fit together, or nil.
func (o *Options) Validate() *Exit {
	return cmp.Or(o.checkExperimental(), o.checkLogging(), o.checkURLs(), o.checkBootstrap(), o.checkTimers(),
		o.CheckAdvertised(), o.checkCompaction(), o.checkTLSVersions())
}

// checkExperimental rejects an experimental flag of etcd 3.6 that is given together with its replacement.
func (o *Options) checkExperimental() *Exit {
	for name := range o.Given.All() {
		gate := etcdflag.GateOf(name)
		if on, listed := o.listedGate(gate); listed {
			return invalid(fmt.Sprintf("cannot specify both flags: --%s=%t and --feature-gates=%s=%t at the same time, "+
				"please just use --feature-gates=%s=%t", name, o.On(name), gate, on, gate, on))
		}
		if current, is := strings.CutPrefix(name, "experimental-"); is && o.Has(current) {
			return invalid(fmt.Sprintf("cannot set --%s and --%s at the same time, please use --%s only",
				name, current, current))
		}
	}
	return nil
}

func (o *Options) checkLogging() *Exit {
	logger, level, format := o.Get("logger"), o.Get("log-level"), o.Get("log-format")
	levels := "debug info warn error dpanic panic fatal"
	if o.Version >= version.Etcd37 { // Its logging library is newer.
		levels += " warning"
	}
	switch {
	case logger == "capnslog":
		return invalid("--logger=capnslog is removed in v3.5")
	case logger != "zap":
		return invalid(fmt.Sprintf("unknown logger option %q", logger))
	case level != "" && !in(levels, strings.ToLower(level)):
		return misused(fmt.Sprintf("panic: unrecognized level: %q", level))
	case format != "" && !in("json console", format):
		return invalid("unknown log format: " + format + ", supported values json, console")
	}
	return nil
}

func (o *Options) checkURLs() *Exit {
	for _, flag := range listenFlags[hosts.Peers:] {
		for url := range strings.SplitSeq(o.URLs(flag), ",") {
			if url != "" && !hosts.IsIP(hosts.Parse(url).Host) {
				return invalid("expected IP in URL for binding (" + url + ")")
			}
		}
	}

	for _, advertised := range [...]struct{ flag, format string }{
		{"initial-advertise-peer-urls", `"host:port"`},
		{"advertise-client-urls", `in the format "host:port", "unix:/path/to/socket" or "unixs:/path/to/socket"`},
	} {
		urls := o.URLs(advertised.flag)
		for url := range strings.SplitSeq(urls, ",") {
			if url != "" && hosts.Parse(url).Host == "" {
				return invalid(fmt.Sprintf("--%s %q must be %s (unexpected empty host (%s))",
					advertised.flag, urls, advertised.format, url))
			}
		}
	}
	return nil
}

func (o *Options) checkBootstrap() *Exit {
	if state := o.Get("initial-cluster-state"); !in("new existing", state) {
		return invalid(fmt.Sprintf("unexpected clusterState %q", state))
	}
	return nil
}

func (o *Options) checkTimers() *Exit {
	// Read has checked that both are numbers.
	heartbeat, _ := strconv.ParseInt(o.Get("heartbeat-interval"), 10, 64)
	election, _ := strconv.ParseInt(o.Get("election-timeout"), 10, 64)
	if why := TimerMistake(heartbeat, election); why != "" {
		return invalid(why)
	}
	return nil
}

// TimerMistake returns etcd's error for a heartbeat interval and an election timeout in milliseconds, or "".
func TimerMistake(heartbeat, election int64) string {
	switch longest := script.SettingOf("election-timeout").Most; {
	case heartbeat == 0:
		return "--heartbeat-interval must be >0 (set to 0ms)"
	case election == 0:
		return "--election-timeout must be >0 (set to 0ms)"
	case heartbeat > election/5:
		return fmt.Sprintf("--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]",
			election, heartbeat)
	case election > longest:
		return fmt.Sprintf("--election-timeout[%dms] is too long, and should be set less than %dms", election, longest)
	}
	return ""
}

// CheckAdvertised is the part of Validate that requires client URLs. A config file may leave them out.
func (o *Options) CheckAdvertised() *Exit {
	if !o.fromFile && o.Has("listen-client-urls") && !o.Has("advertise-client-urls") {
		return invalid("--advertise-client-urls is required when --listen-client-urls is set explicitly")
	}
	return nil
}

func (o *Options) checkCompaction() *Exit {
	switch mode := o.Get("auto-compaction-mode"); {
	case mode == "":
		return invalid("undefined auto-compaction-mode")
	case !in("periodic revision", mode):
		return invalid(fmt.Sprintf("unknown auto-compaction-mode %q", mode))
	case o.Get("compact-hash-check-time") == "0s":
		return invalid("--compact-hash-check-time must be >0 (set to 0s)")
	}
	return nil
}

// CheckRetention is the check that etcd makes only after it has bound its ports.
func (o *Options) CheckRetention() *Exit {
	if _, err := o.retention(); err != nil {
		return Failed("error parsing CompactionRetention: " + err.Error())
	}
	return nil
}

func (o *Options) retention() (string, error) {
	return etcdflag.Retention(o.Get("auto-compaction-mode"), cmp.Or(o.Get("auto-compaction-retention"), "0"))
}
