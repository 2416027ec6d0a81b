package etcdconf

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The checks with which etcd exits before it looks at its data directory (etcdmain/config.go, embed/config.go). A value
// with a variable in it passes, and so does anything that a part of the configuration outside the text could fix.

// refusalsMax bounds the list for a text that is not really a configuration.
const refusalsMax = 20

func (imp *Import) refuse(reason msg.Text) {
	same := func(t msg.Text) bool { return t.String() == reason.String() }
	if len(imp.Refusals) < refusalsMax && !slices.ContainsFunc(imp.Refusals, same) {
		imp.Refusals = append(imp.Refusals, reason)
	}
}

// fail is refuse for a problem that leaves the settings in doubt, so that they cannot be imported.
func (imp *Import) fail(reason msg.Text) {
	imp.refuse(reason)
	imp.failed = true
}

func bothSet(one, other string) msg.Text {
	return msg.New("%s and %s are both set. Remove one of them.", one, other)
}

// check adds the reasons why etcd would not start a member. flags are the ones that take effect.
func (imp *Import) check(m *member, flags map[string]string) {
	if imp.minor != 0 && imp.minor < oldestMinor { // 0 means that the text shows no version.
		return
	}
	imp.checkCommandLine(m)
	for _, key := range m.mistyped {
		switch _, want := parseValue(key, flags[key]); {
		case !imp.has(key) || !want.IsZero(): // checkValue reports the second
		case etcdflag.TypeOf(key) == etcdflag.Duration:
			imp.refuse(msg.New("In a config file, %s must be a number of nanoseconds.", key))
		case etcdflag.TypeOf(key) == etcdflag.String:
			imp.refuse(msg.New("In a config file, the value of %s must be in quotes.", key))
		default:
			imp.refuse(msg.New("In a config file, the value of %s must not be in quotes.", key))
		}
	}
	for _, name := range names(flags) {
		if value := flags[name]; value != "" && imp.has(name) {
			imp.checkValue(name, value)
			short, experimental := strings.CutPrefix(name, "experimental-")
			if experimental && flags[short] != "" && imp.has(short) {
				imp.refuse(bothSet("--"+name, "--"+short))
			}
		}
	}
	imp.checkGates(flags)
	imp.checkBootstrap(m, flags)
	if err := checkTimers(flags); err != nil {
		imp.fail(msg.Of(err))
	}
}

func (imp *Import) checkCommandLine(m *member) {
	for _, name := range m.command {
		if !imp.has(name) && !unresolved(name) && !etcdflag.Obsolete(name) && name != "help" {
			imp.undefined = append(imp.undefined, name)
			imp.refuse(msg.Raw("flag provided but not defined: -" + name))
		}
	}
	if flag, value, ok := strings.Cut(m.stray, " "); ok {
		imp.refuse(msg.New("%s takes a value only after an equals sign. Write %s.", flag, flag+"="+value))
	}
	for _, name := range names(m.args) {
		_, both := m.env[name]
		switch value := m.args[name]; {
		case !imp.has(name):
		case (value == "" || m.usesFile()) && etcdflag.TypeOf(name) != etcdflag.String:
			imp.checkValue(name, value) // etcd parses its flags even if it then ignores them
		case both && !m.usesFile():
			imp.fail(bothSet(etcdflag.Variable(name), "--"+name))
		}
	}
}

func (imp *Import) checkValue(name, value string) {
	if unresolved(value) {
		return
	}
	_, want := parseValue(name, value)
	switch name {
	case "initial-cluster-state":
		if value != "new" && value != "existing" {
			want = msg.New("one of %s", "new, existing")
		}
	case "auto-compaction-mode":
		if value != "periodic" && value != "revision" {
			want = msg.New("one of %s", "periodic, revision")
		}
	case "auto-compaction-retention":
		if _, err := time.ParseDuration(value); err != nil && strings.Trim(value, "0123456789") != "" {
			want = msg.New("an integer or a duration such as 30m")
		}
	}
	if !want.IsZero() {
		imp.refuse(msg.New("%s must be %v, not %s", "--"+name, want, strconv.Quote(value)))
		imp.failed = imp.failed || name == "quota-backend-bytes"
	}
	if strings.HasSuffix(name, "-urls") {
		imp.checkURLs(name, value)
	}
}

func (imp *Import) checkURLs(name, list string) {
	for url := range strings.SplitSeq(list, ",") {
		if strings.HasPrefix(url, "unix") {
			continue
		}
		if _, wrong := etcd.ParseURLs(url); wrong != "" {
			imp.refuse(msg.Raw("--" + name + ": " + wrong))
			continue
		}
		_, address, _ := strings.Cut(url, "://")
		host := strings.Trim(address[:strings.LastIndex(address, ":")], "[]")
		if _, err := netip.ParseAddr(host); err != nil && host != "localhost" && strings.HasPrefix(name, "listen-") {
			imp.refuse(msg.Raw("--" + name + ": expected IP in URL for binding (" + url + ")"))
		}
	}
}

func (imp *Import) checkBootstrap(m *member, flags map[string]string) {
	if flag := discoveryFlag(flags); flag != "" && imp.has(flag) && flags["initial-cluster"] != "" {
		imp.refuse(bothSet("--initial-cluster", "--"+flag))
	}
	if slices.Contains(m.command, "listen-client-urls") && !m.hidden && !m.bitnami && !m.usesFile() &&
		flags["advertise-client-urls"] == "" && flags["proxy"] == "" {
		imp.refuse(msg.Raw("--advertise-client-urls is required when --listen-client-urls is set explicitly"))
	}
}

// checkTimers returns etcd's error for the two timers, if both are numbers.
func checkTimers(flags map[string]string) error {
	var pairs []config.Pair
	for _, name := range []string{"heartbeat-interval", "election-timeout"} {
		p := config.Pair{Key: name, Value: cmp.Or(flags[name], etcdDefault(name))}
		pairs = append(pairs, p)
		if config.Check(p) != nil {
			return nil
		}
	}
	_, err := config.Parse(pairs)
	return err
}
