package etcdconf

import (
	"regexp"
	"strconv"

	"github.com/etcdscope/etcdscope/core/version"
)

var (
	imageTag         = regexp.MustCompile(`etcd(?:-\w+)?:v?3\.(\d{1,2})\b`)
	experimentalFlag = regexp.MustCompile(`-(experimental-[a-z-]+)`)
)

// readVersion finds the simulated version that is closest to the oldest etcd image, and a flag that limits the version.
func (imp *Import) readVersion(text string) {
	for _, word := range words(plain(text)) {
		if m := experimentalFlag.FindStringSubmatch(word); m != nil && imp.Experimental == "" {
			imp.Experimental = m[1]
		}
		m := imageTag.FindStringSubmatch(word)
		if m == nil {
			continue
		}
		minor, _ := strconv.ParseInt(m[1], 10, 64) // two digits
		closest := version.LatestEtcd()
		for closest > 0 && closest.Traits().Minor > minor {
			closest--
		}
		if !imp.Tagged || closest < imp.Version {
			imp.Version, imp.Tagged = closest, true
		}
	}
}
