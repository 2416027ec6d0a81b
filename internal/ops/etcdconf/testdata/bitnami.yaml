# want: initial-cluster=kv-0=http://kv-0.kv.shop:2380,kv-1=http://kv-1.kv.shop:2380
# want: n1.advertise-client-urls=http://kv-0.kv.shop:2379 max-txn-ops=256 version=3.6
apiVersion: v1
kind: ConfigMap
metadata: {name: tuning}
data:
  ETCD_MAX_TXN_OPS: "256"
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kv, namespace: shop}
spec:
  replicas: 2
  template:
    spec:
      containers:
      - name: etcd
        image: docker.io/bitnami/etcd:3.6.4-debian-12-r3
        envFrom: [{configMapRef: {name: tuning}}]
        env:
        - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: NS, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: ETCD_ON_K8S, value: "yes"}
        - {name: ETCD_NAME, value: $(MY_POD_NAME)}
        - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(MY_POD_NAME).kv.$(NS):2379"}
        - {name: ETCD_INITIAL_CLUSTER, value: "kv-0=http://kv-0.kv.$(NS):2380,kv-1=http://kv-1.kv.$(NS):2380"}
