name: cp-1
heartbeat-interval: 250
election-timeout: 2500
quota-backend-bytes: 8589934592
initial-cluster: cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380,cp-3=https://10.0.0.3:2380
