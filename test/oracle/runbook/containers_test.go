//go:build runbook && linux

package runbook

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// standIns replace docker and kubectl, so that the blocks for containers reach real members. Each host stands for the
// container or pod with its name. Only the etcd side of a block is tested this way.
const standIns = `
inside() {
  case $1 in
  cp-1) url=https://10.0.0.11:2379 ;; cp-2) url=https://10.0.0.12:2379 ;; cp-3) url=https://10.0.0.13:2379 ;;
  esac
  shift; set -- "${@//\/bitnami\/etcd/$PWD}"
  if [[ $* == *--endpoints* ]]; then env "$@"; else env ETCDCTL_ENDPOINTS="$url" "$@"; fi
}
docker() { case $1 in exec) inside "${@:4}" ;; cp) cp "${2#*:}" "$3" ;; ps) echo "${RUNNING:-}" ;; esac; }
kubectl() {
  case $1 in exec) inside "$2" "${@:4}" ;; cp) cp "/var/lib/etcd${2#*/data}" "$3" ;; *) echo "kubectl $*" ;; esac
}
CONTAINER=cp-1 POD=cp-1 CONTAINERS='cp-1 cp-2 cp-3'
`

// inContainers returns a distribution's blocks, with what they need to run.
func inContainers(id, variables string, names ...string) string {
	text := standIns + variables + "\nset -e\n" + runbook.Join(id+"/connect").Text
	for _, name := range names {
		text += "\n" + runbook.Join(id+"/"+name).Text
	}
	return text
}

func TestCorruptContainer(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.expect(cp1, inContainers("docker", "", "health", "status"), true, threeHealthy+`(IS LEADER.*){3}`)
		o.expect(cp1, inContainers("docker", "", "compact", "defragment"), true, "Finished defragmenting")
		o.write("/config/image", "healthy")
		o.expect(cp1, inContainers("bitnami", "", "compact", "defragment"), true, "Finished defragmenting")
		o.write("/config/image", "healthy")
		o.corrupt(cp3, "/config/image", "healthy", "damaged")
		o.eventually(cp1, "etcdctl alarm list | grep CORRUPT")
		for _, id := range []string{"docker", "bitnami"} {
			o.expectOnlyLastHashDiffers(o.eventually(cp1, inContainers(id, "", "hashes")))
		}
		o.stop(cp3)
		o.eventually(cp1, "sleep 6; etcdctl get /config/image")
		const broken = "BROKEN=cp-3 NAME=cp-3 PEER_URL=https://10.0.0.13:2380"
		o.expect(cp1, inContainers("docker", broken, "disarm", "add-again"), true, `STATE="existing"`)
		o.wipe(cp3)
		o.start(cp3, "--initial-cluster-state=existing")
		o.settle()
		o.expect(cp1, inContainers("docker", broken+" RUNNING=cp-3", "add-again"), false, "is running")
		o.expectOneCluster("healthy", hosts...)

		o.stop(cp3)
		o.eventually(cp1, "etcdctl get /config/image")
		o.expect(cp1, inContainers("bitnami", "BROKEN=cp-2", "replace"), false, "Failed to get the status")
		o.expect(cp1, inContainers("bitnami", "BROKEN=cp-3", "replace"), true, "(?s)removed.*delete pvc data-cp-3")
		o.expectOneCluster("healthy", cp1, cp2)
	})
}

func TestSurvivingContainer(t *testing.T) {
	optional(t)
	onReal(t, func(t *testing.T, c *realCluster) {
		o := newOperator(t, c)
		o.loseQuorum()
		o.expect(cp1, inContainers("bitnami", "PODS=cp-1", "keep"), true, `cp-1\.db`)
		o.expect(cp1, inContainers("bitnami", "COPY=$(ls etcd-copies-*/cp-1.db); unset ${!ETCDCTL_*}", "save"), true,
			"TOTAL KEYS")
		o.stop(cp1)
		o.expect(cp1, inContainers("docker", "DATA_DIR=/var/lib/etcd", "copy"), true, "")
		o.distribute(cp1, "survivor.db")
		revision := chosenRevision.FindString(o.eventually(cp1, runbook.Join("choose-revision").Text))
		for _, h := range hosts {
			values := fmt.Sprintf("NAME=%s PEER_URL=https://%s:2380 CLUSTER=%s\n", h.name(), h.address(), initialCluster)
			values += revision + "\n"
			if h == cp1 { // The snapshot has the same data as the copy.
				o.expect(h, inContainers("docker", values+"FILE=snapshot.db", "restore"), true, "restored snapshot")
			} else {
				o.expect(h, inContainers("docker", values+"mv backup.db survivor.db", "restore-copy"), true, "restored snapshot")
			}
			o.expect(h, inContainers("docker", values, "restore-copy"), false, "choose a new REVISION")
			o.start(h, "--data-dir=/root/restored-"+h.name()+"-"+strings.TrimPrefix(revision, "REVISION="))
		}
		o.awaitHealth()
		o.expectOneCluster("v1", hosts...)
		o.expect(cp1, inContainers("docker", revision, "check-restore"), true, "has the restored data")
		o.expect(cp1, inContainers("docker", revision+"; ((REVISION++))", "check-restore"), false, "has the old data")
	})
}
