package plan

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/sim"
)

func TestRecommendation(t *testing.T) {
	const defrag = `etcdctl defrag --endpoints="${MEMBER_URL:?}" --command-timeout=`
	for text, want := range map[string]string{
		"nodes=50": "3|2|8 GiB|10 GB SSD|2 GiB|Every 5 min|Weekly|--quota-backend-bytes=2147483648|" +
			"--etcd-compaction-interval=5m --event-ttl=1h|" + defrag + "1m",
		"size=large&compaction=never&memory=1Gi": "5|16|64 GiB|30 GB SSD|8 GiB|Every 5 min|When needed|" +
			"--quota-backend-bytes=8589934592|--etcd-compaction-interval=5m --event-ttl=1h|" +
			defrag + "2m",
		"size=etcd&writes=5&retention=3h&network=80ms": "3|4|16 GiB|10 GB SSD|2 GiB|Every 1 h|When needed|" +
			"--quota-backend-bytes=2147483648 --auto-compaction-mode=periodic --auto-compaction-retention=3h " +
			"--heartbeat-interval=160 --election-timeout=1600|" + defrag + "1m",
	} {
		r := Recommend(parsed(t, text))
		var got []string
		for _, c := range r.Choices {
			got = append(got, c.Value.String())
		}
		for _, c := range r.Commands {
			got = append(got, c.Text)
		}
		if strings.Join(got, "|") != want || len(r.Warnings) > 0 {
			t.Errorf("%s:\ngot  %s %v\nwant %s", text, strings.Join(got, "|"), r.Warnings, want)
		}
	}
}

// The measurements are those in docs/performance.md.
func TestDefragmentationIsWeeklyOnlyIfNoRequestWouldTimeOut(t *testing.T) {
	for text, measured := range map[string]sim.Time{
		"size=etcd&objects=40000&object-size=2kB&writes=3":  2000 * sim.Millisecond,
		"size=etcd&objects=20000&object-size=20kB&writes=3": 7800 * sim.Millisecond,
	} {
		if isWeekly := Recommend(parsed(t, text)).Plan.Defrag > 0; isWeekly != (measured < timeout) {
			t.Errorf("%s: a real member paused for %v, and weekly is %t", text, measured, isWeekly)
		}
	}
	if Recommend(Default()).Plan.Defrag > 0 {
		t.Error("the default plan, whose database is larger than either, is defragmented weekly")
	}
}

func TestTheVerdictSaysWhenNoFailureIsSurvived(t *testing.T) {
	for members, isFragile := range map[string]bool{"1": true, "2": true, "3": false} {
		verdict := run(t, parsed(t, "nodes=10&events=1m&members="+members)).VerdictText().String()
		if strings.Contains(verdict, "survives no failure") != isFragile ||
			strings.Contains(verdict, "comfortably") == isFragile {
			t.Errorf("with %s: %s", members, verdict)
		}
	}
}

func TestRecommendedClusterFits(t *testing.T) {
	for _, text := range []string{"nodes=250&cpu=1&fsync-p50=1s&fsync-p99=1s", "size=large&compaction=never&quota=64Mi"} {
		if r := First(run(t, Recommend(parsed(t, text)).Plan).Rows()); r.Used() >= Tight {
			t.Errorf("%s: %s", text, r.Verdict())
		}
	}
}

func TestRecommendationWarns(t *testing.T) {
	for text, want := range map[string]string{
		"objects=5M&object-size=2k": "maximum quota", "reads=100k": "One leader", "watchers=10k": "10 Gbit/s",
	} {
		if got := Recommend(parsed(t, text)).Warnings; len(got) != 1 || !strings.Contains(got[0].String(), want) {
			t.Errorf("%s: got %v, want one about %q", text, got, want)
		}
	}
}

func TestFiftyNodesMatchHardwareGuide(t *testing.T) {
	p := parsed(t, "nodes=50")
	if _, file := p.peak(); file > 100_000_000 {
		t.Errorf("the database has %d bytes", file)
	}
}

func TestChurnFollowsClusterSize(t *testing.T) {
	for text, want := range map[string][3]int64{
		"nodes=50":                   {1000, 4, 20},
		"nodes=50&pods=5000":         {5000, 20, 20},
		"nodes=50&changes=40":        {1000, 40, 20},
		"nodes=50&changes=9&changes": {1000, 4, 20},
		"nodes=1":                    {20, 1, 1},
		"size=large&nodes=6000":      {180_000, 600, 2000},
		"size=etcd&nodes=50":         {1000, 4, 520},
	} {
		in, err := ParseInput(text)
		if got := [3]int64{in.Plan.Pods, in.Plan.Changes, in.Plan.Reads}; err != nil || got != want {
			t.Errorf("%s: pods, changes and reads are %v, %v; want %v", text, got, err, want)
		}
		if again := parsed(t, in.String()+"&nodes=100"); again != parsed(t, text+"&nodes=100") {
			t.Errorf("%s: its link %s follows the nodes differently", text, in.String())
		}
	}
}

func TestAmounts(t *testing.T) {
	for text, want := range map[string]int64{"8Gi": 8 << 30, "8GiB": 8 << 30, "8gb": 8e9, "8G": 8e9, "1.5Gi": 3 << 29,
		"512Mi": 512 << 20, "6k": 6000, "100B": 100, "1Ti": 1 << 40} {
		if got, err := size.read(text); got != want || err != nil {
			t.Errorf("the size %s is %d, %v", text, got, err)
		}
	}
	for text, want := range map[string]int64{"150k": 150_000, "150K": 150_000, "1.5M": 1_500_000, "10,000": 10_000} {
		if got, err := number.read(text); got != want || err != nil {
			t.Errorf("the count %s is %d, %v", text, got, err)
		}
	}
	for _, text := range []string{"k", "1.5", "5m", "1Ki", "1kB", "1kk", "1.2.3k", "99999999999T", "1e3"} {
		if got, err := number.read(text); err == nil {
			t.Errorf("the count %s is %d", text, got)
		}
	}
}
