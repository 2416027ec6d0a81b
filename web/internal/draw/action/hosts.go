package action

// Commands that a run with hosts=empty suggests.
const (
	OneMember    = "etcd &"
	ThreeMembers = `PEERS=infra1=http://127.0.0.1:12380,infra2=http://127.0.0.1:22380,infra3=http://127.0.0.1:32380
for i in 1 2 3; do
  etcd --name infra$i --initial-cluster $PEERS \
    --listen-peer-urls http://127.0.0.1:${i}2380 --initial-advertise-peer-urls http://127.0.0.1:${i}2380 \
    --listen-client-urls http://127.0.0.1:${i}2379 --advertise-client-urls http://127.0.0.1:${i}2379 &
done
export ETCDCTL_ENDPOINTS=127.0.0.1:12379,127.0.0.1:22379,127.0.0.1:32379`
)
