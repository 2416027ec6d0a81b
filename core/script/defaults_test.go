package script

import "testing"

func TestPinKeepsTheMeaningOfAnOldText(t *testing.T) {
	const all = "config preset=article version=3.6 tcp-backoff=false"
	for text, want := range map[string]string{
		"config seed=2 # version=3.7":                 all + " seed=2 # version=3.7",
		"-- vary --\r\n  config\tmembers=5\r\nrun 1s": "-- vary --\r\n  " + all + "\tmembers=5\r\nrun 1s",
		"config preset=wan version=3.7":               "config tcp-backoff=false preset=wan version=3.7",
		"config hosts=empty":                          "config preset=etcd version=3.6 tcp-backoff=false hosts=empty",
		"config seed=2 \\\n  preset=raft version=3.7": "config tcp-backoff=false seed=2 \\\n  preset=raft version=3.7",
		"config $v\nchoice $v Version: version=3.7 as A": "config preset=article tcp-backoff=false $v\n" +
			"choice $v Version: version=3.7 as A",
		"put config a": "put config a",
		all:            all,
	} {
		if got := FormerDefaults.Pin(text); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
		if got := CurrentDefaults.Pin(text); got != text {
			t.Errorf("%q becomes %q under today's defaults", text, got)
		}
	}
}
