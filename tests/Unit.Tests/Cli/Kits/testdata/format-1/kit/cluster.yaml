# yaml-language-server: $schema=./cluster.schema.json
# For help in your editor, create that file: daytwo cluster schema > cluster.schema.json
name: byhand
adopted: true
versions:
  kubernetes: v1.36.3
  etcd: v3.6.16
  containerd: v2.4.2
ssh:
  user: root
balancer:
  name: lb
  address: "10.240.0.5"
controllers:
- name: c0
  address: "10.240.0.10"
- name: c1
  address: "10.240.0.11"
- name: c2
  address: "10.240.0.12"
workers:
- name: w0
  address: "10.240.0.20"
network:
  pods: "10.200.0.0/16"
  services: "10.0.0.0/24"
  plugin: bridge
mirror: /srv/releases
