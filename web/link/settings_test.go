package link

import (
	"fmt"
	"testing"
)

func TestOnlyAHandWrittenLinkGetsTodaysDefaults(t *testing.T) {
	for fragment, want := range map[string]string{
		"#v=1&members=3&seed=7":                          "etcd 3.7 true",
		"#v=1&members=3&clients=2&preset=article&seed=7": "article 3.6 false",
		"#v=1&m=0.11&preset=etcd&version=3.7":            "etcd 3.7 false",
		"#v=1&m=0.11&members=3":                          "article 3.6 false",
	} {
		run, err := Decode(fragment, nil)
		if err != nil {
			t.Fatal(err)
		}
		c, err := run.Settings()
		if got := fmt.Sprint(c.Preset, " ", c.Version, " ", c.TCPBackoff); err != nil || got != want {
			t.Errorf("%s has %s (%v), want %s", fragment, got, err, want)
		}
	}
}
