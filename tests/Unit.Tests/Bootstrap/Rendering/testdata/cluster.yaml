name: prod
balancer: {name: lb, address: 10.240.0.5}
controllers:
- {name: c0, address: 10.240.0.10}
- {name: c1, address: 10.240.0.11}
- {name: c2, address: 10.240.0.12}
workers:
- {name: w0, address: 10.240.0.20}
- {name: w1, address: 10.240.0.21}
flags:
  kube-apiserver:
    event-ttl: 2h
    audit-log-maxage: "90"
  kubelet:
    node-labels: "disk=fast, 100%"
