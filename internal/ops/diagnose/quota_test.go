package diagnose

import (
	"fmt"
	"testing"
)

func TestEverySizeIsComparedWithEveryKnownQuota(t *testing.T) {
	sizes := map[string]string{
		"a status row": "a:2379, a1, 3.5.9, 2.0 GB, true, false, 5, 90, 90, \n",
		"a metric":     "etcd_mvcc_db_total_size_in_bytes 2e+09\n",
		"a log line":   logged(1, "info", "finished scheduled compaction", "current-db-size-bytes", "2000000000"),
	}
	quotas := map[string]string{
		"a flag":   "etcd --name cp-1 --quota-backend-bytes=%d\n",
		"a metric": "etcd_server_quota_backend_bytes %d\n",
	}
	reported := map[int64]Space{
		2.4e9: {Size: 2e9, Quota: 2.4e9},
		2.5e9: {Size: 2e9, Quota: 2.5e9}, // exactly 80%
		2.6e9: {},
	}
	for sizeSource, size := range sizes {
		for quotaSource, format := range quotas {
			for quota, want := range reported {
				var got Space
				if r := diagnose(t, fmt.Sprintf(format, quota)+size); first(r) == "no-space" {
					got = r.Findings[0].Evidence[0].Space
				}
				if got != want {
					t.Errorf("a size in %s and a quota of %d in %s: got %+v, want %+v", sizeSource, quota, quotaSource, got, want)
				}
			}
		}
	}
}

func TestWhenFreeSpaceMatters(t *testing.T) {
	for _, c := range []struct {
		size, free, quota int64
		want              bool
	}{
		{10e6, 8e6, 2e9, true}, {10e6 + 1, 8e6, 2e9, false}, {9e6, 8e6 - 1, 2e9, false}, // four fifths, and at least 8 MB
		{200e6, 100e6, 2e9, true}, {200e6 + 1, 100e6, 2e9, false}, {190e6, 100e6 - 1, 2e9, false}, // half, and 100 MB
		{20e6, 10e6, 40e6, true}, {20e6, 10e6, 40e6 + 1, false}, // half, in a file that takes half of the quota
	} {
		r := diagnose(t, fmt.Sprintf("etcd_mvcc_db_total_size_in_bytes %d\netcd_mvcc_db_total_size_in_use_in_bytes %d\n"+
			"etcd_server_quota_backend_bytes %d\n", c.size, c.size-c.free, c.quota))
		if got := first(r) == "fragmented"; got != c.want {
			t.Errorf("%+v: got %v", c, ids(r))
		}
	}
}
