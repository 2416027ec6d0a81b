# want: members=3 election-timeout=5000 version=3.6
# note: 3 are assumed
version: v1alpha1
machine:
  kubelet:
    image: ghcr.io/siderolabs/kubelet:v1.33.0
cluster:
  etcd:
    image: gcr.io/etcd-development/etcd:v3.6.4
    extraArgs:
      election-timeout: "5000"
