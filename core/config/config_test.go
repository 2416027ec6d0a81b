package config

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// TestSettings reads settings and prints them again: what is a default is left out, sizes and modes get their shortest
// form.
func TestSettings(t *testing.T) {
	for text, want := range map[string]string{
		"":                            "",
		"limits=etcd":                 "",
		"limits=article":              "limits=article",
		"quota=67108864":              "quota=64MiB",
		"quota=8GiB":                  "quota=8GiB",
		"quota=65537":                 "quota=65537",
		"quota=2gb":                   "quota=1953125KiB",
		"quota=70kB":                  "quota=70000",
		"quota=70000B":                "quota=70000",
		"quota=64kib":                 "quota=64KiB",
		"quota=50kB":                  "! quota must be a value from 64KiB to 8GiB, not 50000",
		"auto-compaction=off":         "",
		"auto-compaction=periodic:0":  "",
		"auto-compaction=periodic:90": "! auto-compaction must be at most 24h",
		"auto-compaction=periodic:10m limits=article":     "limits=article auto-compaction=periodic:10m",
		"auto-compaction=revision:1000":                   "auto-compaction=revision:1000",
		"auto-compaction=article":                         "auto-compaction=article",
		"initial-corrupt-check=true compact-hash-check=1": "initial-corrupt-check=true compact-hash-check=true",
		"corrupt-check-time=90s":                          "corrupt-check-time=90s",
		"corrupt-check-time=0":                            "",
		"compact-hash-check-time=2m":                      "compact-hash-check-time=2m",
		"compact-hash-check-time=0":                       "! compact-hash-check-time must be a duration such as 1m",
		"corrupt-check-time=48h":                          "! corrupt-check-time must be a duration such as 1m, up to 24h",
		"initial-corrupt-check=maybe":                     "! initial-corrupt-check must be true or false",
		"limits=none":                                     "! limits must be etcd or article, not \"none\"",
		"quota=0":                                         "! quota must be a size such as 64MiB",
		"quota=9GiB":                                      "! quota must be a value from 64KiB to 8GiB, not 9GiB",
		"quota=-1":                                        "! quota must be a size such as 64MiB",
		"quota=99999999999999GiB":                         "! quota must be a size such as 64MiB",
		"auto-compaction=hourly": "! auto-compaction must be off, article, periodic:1h or " +
			"revision:1000, not \"hourly\"",
		"auto-compaction=revision:1h": "! auto-compaction must be off",
		"progress-notify=5s":          "progress-notify=5s",
		"progress-notify=99ms":        "! progress-notify must be a value from 100ms to 10m",
		"progress-notify=5":           "! progress-notify must be a duration such as 5s",
		"client-port=shared":          "client-port=shared",
		"client-port=own":             "",
		"client-port=2379":            "! client-port must be own or shared, not \"2379\"",
		"memory=2GiB":                 "memory=2GiB",
		"memory=1MiB":                 "! memory must be a value from 64MiB to 3GiB, not 1MiB",
		"memory=much":                 "! memory must be a size such as 64MiB",
		"size=3":                      "! unknown setting \"size\"",
	} {
		var pairs []Pair
		for _, f := range strings.Fields(text) {
			key, value, _ := strings.Cut(f, "=")
			pairs = append(pairs, Pair{key, value})
		}
		c, err := Parse(pairs)
		if want, bad := strings.CutPrefix(want, "! "); bad {
			if !errors.Is(err, ErrInvalid) || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want %s", text, err, want)
			}
			continue
		}
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		var got []string
		for _, p := range c.Pairs() {
			if !slices.Contains(Default().Pairs(), p) {
				got = append(got, p.Key+"="+p.Value)
			}
		}
		if s := strings.Join(got, " "); s != want {
			t.Errorf("%s: printed as %q, want %q", text, s, want)
		}
		if again, err := Parse(c.Pairs()); err != nil || again != c {
			t.Errorf("%s: read back as %+v, %v", text, again, err)
		}
	}
}

// TestSettingsOfTheLanguage: each key that the language knows is read, and printed if it is not the default; a new
// one needs a value here.
func TestSettingsOfTheLanguage(t *testing.T) {
	values := map[string]string{
		"members": "5", "clients": "3", "preset": "wan", "seed": "9", "snapshot-count": "100", "catch-up": "50",
		"limits": "article", "quota": "1MiB", "memory": "2GiB", "auto-compaction": "revision:10", "progress-notify": "5s",
		"client-port": "shared", "initial-corrupt-check": "true", "corrupt-check-time": "1m", "compact-hash-check": "true",
		"compact-hash-check-time": "2m", "off": "pre-vote", "version": "3.6", "tcp-backoff": "false",
	}
	var all []Pair
	for _, s := range script.Settings() {
		if values[s.Key] != "" { // TestEveryFlagHasAnEffect has the others
			all = append(all, Pair{s.Key, values[s.Key]})
		}
	}
	c, err := Parse(all)
	if err != nil {
		t.Fatal(err)
	}
	if got := c.Pairs(); !slices.Equal(got, all) {
		t.Errorf("printed as %v, want %v", got, all)
	}
	for _, s := range script.Settings() {
		if s.Default == "" {
			continue
		}
		if c, err := Parse([]Pair{{s.Key, s.Default}}); err != nil || !sameRun(c) {
			t.Errorf("%s=%s is said to be the default, and makes another run: %+v, %v", s.Key, s.Default, c, err)
		}
	}
}

// sameRun reports whether a config says in other words what the default does.
func sameRun(c Config) bool {
	plain := Default()
	p, err := plain.Times()
	if err != nil {
		return false
	}
	a, b := c.Member(p), plain.Member(p)
	a.Quota, b.Quota = cmp.Or(a.Quota, etcd.DefaultQuota), cmp.Or(b.Quota, etcd.DefaultQuota)
	a.ProgressNotify, b.ProgressNotify = cmp.Or(a.ProgressNotify, 10*sim.Minute), cmp.Or(b.ProgressNotify, 10*sim.Minute)
	return *a == *b && c.Clients == plain.Clients && c.Preset == plain.Preset && c.MemoryBudget() == plain.MemoryBudget()
}
