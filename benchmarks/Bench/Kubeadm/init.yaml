# Leases and elections are patient, since the machines of a lab share few processors. kubelet may run with cgroup v1 and with swap.
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: RELEASE
controlPlaneEndpoint: 10.240.0.5:6443
networking:
  podSubnet: 10.244.0.0/16
etcd:
  local:
    extraArgs:
    - {name: election-timeout, value: "5000"}
    - {name: heartbeat-interval, value: "500"}
controllerManager:
  extraArgs: &patient
  - {name: leader-elect-lease-duration, value: 45s}
  - {name: leader-elect-renew-deadline, value: 40s}
scheduler:
  extraArgs: *patient
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
enforceNodeAllocatable: [none]
evictionHard:
  memory.available: 100Mi
failCgroupV1: false
failSwapOn: false
imageGCHighThresholdPercent: 100
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
conntrack:
  maxPerCore: 0
  tcpCloseWaitTimeout: 0s
  tcpEstablishedTimeout: 0s
