# want: members=3 data-dir=/mnt/etcd election-timeout=3000 max-request-bytes=2097152 version=3.6
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration:
  name: cp-1
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd:
  local:
    imageTag: 3.5.21-0
    dataDir: /mnt/etcd
    extraArgs:
    - name: election-timeout
      value: "3000"
    extraEnvs:
    - name: ETCD_MAX_REQUEST_BYTES
      value: "2097152"
