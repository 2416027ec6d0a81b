package fromrun_test

import (
	"regexp"
	"testing"
)

// A suggested caption goes into links and embeds, below the picture of its step's end.
func TestCaptionsAgreeWithTheEndOfTheirStep(t *testing.T) {
	const givenLogs = "config preset=raft members=5 n1.log=1,2,2 n2.log=1,1 n3.log=1,2,2 n4.log=1 n5.log=1,1,3\n"
	const outage = "config preset=etcd\nrun 3s\nname c1 once\nname c2 again\nregister /s/1 up --client c1\n" +
		"register /s/2 up --again --client c2\nrun 2s\ncrash n1\ncrash n2\nrun 40s\n"
	for name, c := range map[string]struct{ run, want, not string }{
		"an entry that was withheld is committed by now": {givenLogs + "timeout n1\nrun 300ms", `wins the election`,
			`does not commit`},
		"a lease expires": {`shell 'etcdctl put web-1 up --lease $(etcdctl lease grant 2 | cut -d" " -f2)'` + "\nrun 6s",
			`lease expires`, `idle`},
		"an outage names the service that gives up": {outage, `once finds that it could not`, `request for a lease fails`},
		"its end names the service that vanishes": {outage + "restart n1\nrestart n2\nrun 20s",
			`once's lease expires`, `A lease expires`},
		"causes come first": {homePage() + "run 2s\nsplit n3 | n1,n2 &\ncrash n3\nrun 5s",
			`(?s)The network splits.*n3 crashes`, `say .*(wins|takes over).*n3 crashes`},
		"a discarded write is named": {"at 3s split n1 | n2,n3\nat 3s put replicas 7 --endpoint n1\nrun 9s\nheal",
			`n1 discards replicas=7`, `discards entr`},
	} {
		t.Run(name, func(t *testing.T) {
			got := retold(t, start(t, c.run))
			if !regexp.MustCompile(c.want).MatchString(got) || regexp.MustCompile(c.not).MatchString(got) {
				t.Errorf("want %s, and not %s", c.want, c.not)
			}
		})
	}
}
