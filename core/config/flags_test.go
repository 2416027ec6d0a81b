package config

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

func parseLine(line string) (Config, error) {
	var pairs []Pair
	for field := range strings.FieldsSeq(line) {
		key, value, _ := strings.Cut(field, "=")
		pairs = append(pairs, Pair{key, value})
	}
	return Parse(pairs)
}

// TestEveryFlagHasAnEffect sets each flag for n2, which must change n2 and no other member.
func TestEveryFlagHasAnEffect(t *testing.T) {
	values := map[string]string{
		"name": "cp-2", "initial-advertise-peer-urls": "https://10.0.0.2:2380", "initial-cluster-token": "other",
		"advertise-client-urls": "https://10.0.0.2:2379", "heartbeat-interval": "50", "election-timeout": "2500",
		"pre-vote": "false", "strict-reconfig-check": "false", "quota-backend-bytes": "-1", "data-dir": "/srv/etcd",
		"auto-compaction-mode": "revision n2.auto-compaction-retention=9", "auto-compaction-retention": "1h30m",
		"feature-gates": "LeaseCheckpoint=true", "compact-hash-check-time": "2m n2.compact-hash-check=true",
	}
	byKind := map[script.SettingKind]string{script.Number: "7", script.Size: "1MiB", script.Span: "0m5s",
		script.Switch: "true"}
	plain, _ := parseLine("preset=etcd")
	for _, s := range script.Settings() {
		if !s.Flag {
			continue
		}
		value, ok := values[s.Key]
		if !ok {
			value = byKind[s.Kind]
		}
		c, err := parseLine("preset=etcd n2." + s.Key + "=" + value)
		if again, _ := Parse(c.Pairs()); err != nil || again != c || c.Hash() == plain.Hash() {
			t.Fatalf("%s: %v, or it is lost in text or in the hash", s.Key, err)
		}
		for n, want := range map[int]bool{1: false, 2: true} {
			h := sim.Member(n)
			got, _ := c.MemberAt(h, "")
			usual, _ := plain.MemberAt(h, "")
			moved := got.Sites.Of(h) != usual.Sites.Of(h) || c.FlagsOf(h, "").Get("data-dir") != ""
			got.Sites = nil
			if (moved || *got != *usual) != want {
				t.Errorf("n2.%s changes %v: %v", s.Key, h, !want)
			}
		}
	}
}

func TestInvalidFlags(t *testing.T) {
	for line, want := range map[string]string{
		"preset=etcd heartbeat-interval=250": "--election-timeout[1000ms] should be at least as 5 times as " +
			"--heartbeat-interval[250ms]",
		"preset=etcd n3.election-timeout=100":                 "--election-timeout[100ms] should be at least as 5 times",
		"election-timeout=60000":                              "is too long, and should be set less than 50000ms",
		"heartbeat-interval=0":                                "--heartbeat-interval must be >0 (set to 0ms)",
		"heartbeat-interval=9223372036854775807":              "should be at least as 5 times",
		"heartbeat-interval=100ms":                            "a number of milliseconds",
		"auto-compaction-mode=daily":                          `unknown auto-compaction-mode "daily"`,
		"auto-compaction-retention=soon":                      "auto-compaction-retention must be hours",
		"feature-gates=Nothing=true":                          "Nothing is not simulated",
		"name=cp-1":                                           "as in n1.name",
		"n1.seed=3":                                           "cannot be set for one member",
		"n1.name=a n2.name=a":                                 "that is the name of",
		"n1.name=n2":                                          "that is the name of n2",
		"n1.name=c1":                                          "not that of a client",
		"n1.name=<b>":                                         "letters, digits",
		"initial-cluster=a=10.0.0.1:2380":                     "first path segment in URL cannot contain colon",
		"initial-cluster=a=http://x:1,b=http://x:1":           "has duplicate url",
		"members=1 initial-cluster=a=http://x:1,b=http://y:1": "lists 2 members, but members is 1",
		"fsync=10ms fsync-p99=1ms":                            "at least the median",
		"peer-rtt=1h":                                         "from 1us to 10s",
	} {
		if _, err := parseLine(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", line, err, want)
		}
	}
}

func TestLatenciesReplaceThePresets(t *testing.T) {
	c, err := parseLine("preset=wan peer-rtt=8ms client-rtt=2ms fsync=30ms fsync-p99=1s")
	if again, _ := Parse(c.Pairs()); err != nil || again != c {
		t.Fatal(err, again)
	}
	p, _ := c.Times()
	peer, client, fsync, err := p.Tables()
	if err != nil || peer.Median()/100 != 40 || client.Median()/100 != 10 || fsync.Median()/sim.Millisecond != 30 {
		t.Errorf("medians %v, %v and %v (%v)", peer.Median(), client.Median(), fsync.Median(), err)
	}
}
