package world_test

import "testing"

// etcd 3.6.16 lists a restored alarm with the ID of the member that raised it, and disarms it under that ID.
func TestAlarmsKeepTheirMemberIDAcrossARestore(t *testing.T) {
	const (
		alarm = `"memberID:698364673986874825 alarm:NOSPACE"`
		full  = "config members=3 preset=etcd seed=1 quota=1MiB\nrun until leader within 5s\n" +
			"put big --size 1100000 --endpoint n3\nrun 1s\netcdctl snapshot save full.db\ncrash n1\ncrash n2\ncrash n3\n"
		alone = " --name n1 --initial-cluster n1=http://n1:2380 --initial-advertise-peer-urls http://n1:2380"
		check = "run 4s\netcdctl alarm list\nexpect c1.output contains " + alarm + "\n" +
			"etcdctl put color red || true\nexpect c1.output contains \"database space exceeded\"\n" +
			"etcdctl alarm disarm\nexpect c1.output contains " + alarm + "\n" +
			"etcdctl put color red\nexpect c1.output == OK\nexpect violations == 0"
		all = "restart n1\nrestart n2\nrestart n3\n"
	)
	for name, restore := range map[string]string{
		"without that member": "snapshot restore full.db --data-dir r" + alone + "\nrestart n1 --data-dir r\n",
		"with new IDs":        "snapshot restore full.db --initial-cluster-token other\n" + all,
		"with the same IDs":   "snapshot restore full.db\n" + all,
		"twice": "snapshot restore full.db --initial-cluster-token other\n" + all + "run 4s\n" +
			"etcdctl snapshot save again.db\ncrash n1\ncrash n2\ncrash n3\nsnapshot restore again.db\n" + all,
	} {
		t.Run(name, func(t *testing.T) { checkScript(t, full+restore+check) })
	}
}
