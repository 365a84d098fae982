# A highly available cluster. Change the addresses, then: daytwo cluster plan -f cluster.yaml
name: prod
ssh:
  user: admin                  # root, or may use sudo without a password
# Runs HAProxy on port 6443, in front of the controllers.
balancer: {name: lb, address: 10.240.0.5}
# Run etcd, kube-apiserver, kube-controller-manager and kube-scheduler.
controllers:
- {name: c0, address: 10.240.0.10}
- {name: c1, address: 10.240.0.11}
- {name: c2, address: 10.240.0.12}
# Run pods.
workers:
- {name: w0, address: 10.240.0.20}
- {name: w1, address: 10.240.0.21}
network:
  pods: 10.200.0.0/16          # each worker gets a /24
  services: 10.32.0.0/24
  plugin: bridge               # none: you install one, such as Cilium
