# want: members=1 n1.advertise-client-urls=http://127.0.0.1:2379 data-dir=/kv
# want: quota-backend-bytes=3221225472 snapshot-count=100000 version=3.6
# note: cluster of one
# note: defaults of etcd 3.5
services:
  kv:
    image: quay.io/coreos/etcd:v3.5.16
    environment:
      - ETCD_QUOTA_BACKEND_BYTES=3221225472
    command: etcd -advertise-client-urls=http://127.0.0.1:2379 -listen-client-urls http://0.0.0.0:2379 --data-dir /kv
