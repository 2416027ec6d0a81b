//go:build !js

package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
)

// The other tests look for one sentence each. These record whole reports, so that a missing line shows too.

func recordReport(t *testing.T, in string, args ...string) {
	code, out, errs := terminal(in, args...)
	golden.Record(t, "$ etcdscope", strings.Join(args, " "), "\n"+out+errs+"exit", code)
}

// variedTutorial has a block for each kind of remark.
var variedTutorial = strings.ReplaceAll(`<div data-etcd-colour="red" data-etcd-setup="etcdctl put ready yes"></div>

~~~
sudo apt install etcd
etcdctl get –prefix ready
etcdutl snapshot status backups/old.db
etcdctl put <key> `+strings.Repeat("long", 40)+`
~~~

<div data-etcd-on="n2">

~~~
$ etcdctl put count "$(seq 30)" && etcdctl get count
OK
~~~
</div>

~~~
$ etcd-ctl get a
~~~

~~~
docker compose up
etcdctl put a b
~~~
`, "~~~", "```")

func TestCheckReports(t *testing.T) {
	for _, page := range []string{wrongTutorial, variedTutorial} {
		recordReport(t, page, "check", "-")
		recordReport(t, page, "check", "-plan", "-")
	}
	recordReport(t, wrongTutorial, "check", "-strict", "-json", "-")
}

func TestDiagnoseReports(t *testing.T) {
	for _, name := range []string{"dead-peer-30-lines", "hash-diverged-status", "okd-hdd-heartbeats",
		"patroni-dcs-timeout", "trace-without-panic"} {
		t.Run(name, func(t *testing.T) {
			paste, err := os.ReadFile("../../../internal/ops/diagnose/testdata/pastes/" + name + "/input.txt")
			if err != nil {
				t.Fatal(err)
			}
			recordReport(t, string(paste), "diagnose")
		})
	}
	recordReport(t, overQuota+threeMembers, "diagnose")
	recordReport(t, overQuota, "diagnose", "-json")
}

func TestInspectReports(t *testing.T) {
	const sample = "../../../static/snapshot/sample.bin"
	recordReport(t, "", "inspect", sample)
	recordReport(t, "", "inspect", sample, "-find", "namespaces")
	recordReport(t, "", "inspect", sample, "-key", "/registry/namespaces/default")
	recordReport(t, "", "inspect", sample, "-script")
}
