package etcdconf

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// oldestMinor is the oldest version whose flags and startup checks are known.
const oldestMinor = 4

// The last versions that had other defaults than etcd 3.6.
const (
	lastMinorWithoutPreVote    = 4
	lastMinorWithRareSnapshots = 5
)

// release matches an image, a release archive, the variable in etcd's install instructions and etcd --version.
var release = regexp.MustCompile(
	`(?:etcd(?:-\w+)?:(?:\$\{\w+:-)?|etcd-v|ETCD_VER(?:SION)?=|etcd Version: )v?3\.(\d{1,2})\b`)

// readVersion finds the simulated version that is closest to the oldest one in the text, and a flag that limits it.
func (imp *Import) readVersion(text string, members []*member) {
	list := words(plain(text))
	for _, m := range members {
		list = append(list, "etcd:"+m.tag)
		for _, name := range names(m.args) {
			if strings.HasPrefix(name, "experimental-") && imp.Experimental == "" {
				imp.Experimental = name
			}
		}
	}
	for _, match := range release.FindAllStringSubmatch(strings.Join(list, " "), -1) {
		minor, _ := strconv.ParseInt(match[1], 10, 64) // two digits
		// A minor version of 0 would mean that the text shows no version.
		minor = max(minor, 1)
		if !imp.Tagged || minor < imp.minor {
			imp.minor, imp.Tagged = minor, true
		}
	}
	if !imp.Tagged {
		imp.Version = latestFor(text)
	}
	for imp.Tagged && imp.Version < version.LatestEtcd() && (imp.Version+1).Traits().Minor <= imp.minor {
		imp.Version++
	}
	if imp.Tagged && imp.minor != imp.Version.Traits().Minor {
		imp.note(msg.New("etcd 3.%d is not simulated, so the run uses %v.", imp.minor, imp.Version))
	}
}

// experimental matches a flag, a variable or a key of a config file, unless it is in a comment.
var experimental = regexp.MustCompile(`(?m)^[^#\n]*\b(?:experimental-|ETCD_EXPERIMENTAL_)\w`)

// latestFor returns the latest version that knows all the kinds of settings in a text.
func latestFor(text string) version.Etcd {
	v := version.LatestEtcd()
	isExperimental := experimental.MatchString(text)
	for isExperimental && v.Traits().NoExperimentalFlags {
		v--
	}
	return v
}

// has reports whether the version in the text has a flag. If the text shows no version, any version will do.
func (imp *Import) has(flag string) bool {
	known, _ := etcdflag.Lookup(flag, imp.minor)
	return known
}

// addDefaults fills in the flags for which a member's version or installer has other defaults than etcd 3.6.
func (imp *Import) addDefaults(m *member, flags map[string]string) {
	fill := func(pairs ...config.Pair) string {
		var filled []string
		for _, p := range pairs {
			if flags[p.Key] == "" || p.Key == "snapshot-count" && flags[p.Key] == "0" {
				flags[p.Key], filled = p.Value, append(filled, "--"+p.Key+"="+p.Value)
				if !slices.Contains(imp.defaults, p) {
					imp.defaults = append(imp.defaults, p)
				}
			}
		}
		return strings.Join(filled, " ")
	}
	if m.installer == k3s { // pkg/etcd/etcd.go in k3s
		if filled := fill(config.Pair{Key: "heartbeat-interval", Value: "500"},
			config.Pair{Key: "election-timeout", Value: "5000"}); filled != "" {
			imp.note(msg.New("The defaults of k3s and RKE2 apply: %s.", filled))
		}
	}
	var older []config.Pair
	if imp.Tagged && imp.minor <= lastMinorWithoutPreVote {
		older = append(older, config.Pair{Key: "pre-vote", Value: "false"})
	}
	setsSnapshotCount := m.installer == k3s || m.installer == kubeadm // both to 10,000
	if imp.Tagged && imp.minor <= lastMinorWithRareSnapshots && !setsSnapshotCount {
		older = append(older, config.Pair{Key: "snapshot-count", Value: "100000"})
	}
	if filled := fill(older...); filled != "" {
		imp.note(msg.New("The defaults of etcd 3.%d apply: %s.", imp.minor, filled))
	}
}
