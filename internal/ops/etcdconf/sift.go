package etcdconf

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// sift returns the flags that the simulator can use, under their current names, and records the rest as ignored.
func (imp *Import) sift(flags map[string]string) map[string]string {
	usable := map[string]string{}
	var replaced []string // the feature gates for experimental flags that are not settings of their own
	for _, name := range names(flags) {
		value, s := flags[name], script.EtcdFlag(name)
		if name == "initial-cluster" {
			s = script.SettingOf(name)
		}
		if name == "feature-gates" {
			value = imp.siftGates(value)
		}
		_, want := parseValue(name, value)
		switch gate := etcdflag.GateOf(name) + "=" + value; {
		case imp.Version.UndefinedFlag(name) != "": // in a variable or a config file, etcd ignores it too
			imp.ignore(name, msg.New("this version of etcd no longer has it"))
		case s != nil && !imp.has(name) && name != "experimental-snapshot-catch-up-entries": // its name in a config file
			imp.ignore(name, msg.New("this version of etcd does not have it"))
		case s == nil && etcdflag.GateOf(name) != "" && imp.simulates(gate):
			replaced = append(replaced, gate)
		case s == nil && slices.Contains(imp.undefined, name):
			imp.ignore(name, msg.New("etcd has no such flag"))
		case s == nil:
			imp.ignore(name, whyIgnored(name))
		case value == "" || (value == "0" || value == "0s") && s.Least > 0 && etcdDefault(s.Key) == s.Default:
			if name != "feature-gates" {
				imp.ignore(name, msg.New("it is empty or zero, so the default applies"))
			}
		case unresolved(value):
			imp.ignore(name, msg.New("its value has a variable that the text does not define"))
		case !want.IsZero():
			imp.ignore(name, msg.New("it must be %v", want))
		case strings.ContainsAny(value, " \t"):
			imp.ignore(name, msg.New("its value contains a space"))
		default:
			key := s.Key
			if s.Flag {
				key = "n1." + key
			}
			if err := config.Check(config.Pair{Key: key, Value: value}); err != nil {
				imp.ignore(name, reasonOf(err))
			} else {
				usable[s.Key] = value
			}
		}
	}
	if replaced != nil {
		usable["feature-gates"] = strings.Join(append(splitGates(usable["feature-gates"]), replaced...), ",")
	}
	// One timer cannot be combined with the default of the other if the real value is merely unknown.
	if unresolved(flags["heartbeat-interval"]+flags["election-timeout"]) && checkTimers(usable) != nil {
		for _, name := range []string{"heartbeat-interval", "election-timeout"} {
			imp.ignore(name, msg.New("the other timer has a variable that the text does not define"))
			delete(usable, name)
		}
	}
	return usable
}

func reasonOf(err error) msg.Text {
	var invalid *config.Error
	if errors.As(err, &invalid) {
		return msg.New("it must be %v", invalid.Wanted())
	}
	return msg.Of(err)
}

func (imp *Import) ignore(flag string, reason msg.Text) {
	if !slices.ContainsFunc(imp.Ignored, func(i Ignored) bool { return i.Flag == flag }) {
		imp.Ignored = append(imp.Ignored, Ignored{flag, reason})
	}
}

// whyIgnored gives the reason for a flag that the simulator does not have.
func whyIgnored(flag string) msg.Text {
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(flag, part) })
	}
	switch {
	case etcdflag.IsTLS(flag):
		return msg.New("TLS is not simulated in an imported cluster")
	case has("auth", "bcrypt"):
		return msg.New("tokens are always simple, and checking a password takes no time")
	case has("listen-"):
		return msg.New("members listen at the URLs that they advertise")
	case flag == "initial-cluster-state":
		return msg.New("a run always starts as a new cluster")
	case flag == "config-file":
		return msg.New("paste the file itself instead")
	}
	return msg.New("it is not simulated")
}
