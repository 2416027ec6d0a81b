package shell

import "testing"

func TestSmallDevicesGetLessMemory(t *testing.T) {
	for d, mib := range map[device]int64{
		{}:                              0,
		{memoryGiB: 8}:                  0,
		{memoryGiB: 2}:                  256,
		{touchOnly: true}:               256,
		{touchOnly: true, memoryGiB: 8}: 256,
		{touchOnly: true, memoryGiB: 1}: 128,
	} {
		if got := d.memoryBudget(); got != mib<<20 {
			t.Errorf("%+v gets %d MiB, want %d", d, got>>20, mib)
		}
	}
}
