# want: initial-cluster=a=http://a:2380,b=http://b:2380 max-learners=2 n2.snapshot-count=500 version=3.6
name: shop
x-env: &env
  ETCD_INITIAL_CLUSTER: a=http://a:2380,b=http://b:2380
  ETCD_MAX_LEARNERS: ${LEARNERS:-2}
x-template:
  image: gcr.io/etcd-development/etcd:v3.6.4
  command: etcd --max-txn-ops=5
services:
  a:
    image: gcr.io/etcd-development/etcd:v3.6.4
    environment: *env
    command: [etcd, --name, a]
  b:
    image: gcr.io/etcd-development/etcd:v3.6.4
    environment:
      <<: *env
      ETCD_NAME: b
    command:
      - /usr/local/bin/etcd
      - --snapshot-count=500
  browser:
    image: example/etcd-browser
    environment: {ETCD_HOST: a}
  web:
    image: example/web
    command: [serve, --name=web, --data-dir=/srv]
