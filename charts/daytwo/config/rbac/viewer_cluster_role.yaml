# For people: look at backups, snapshots, rules, exceptions, machines, their certificates and upgrades. Part of the cluster's own roles view, edit and admin.
# Not at NodePools and NodeClaims: their script ec2.setup may hold passwords.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-viewer
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [daytwo.dev]
    resources: [admissionrules, certrotations, etcdbackups, etcdsnapshots, hosts, hosttasks, nodeupgrades, ruleexceptions]
    verbs: [get, list, watch]
  - apiGroups: [daytwo.dev]
    resources:
      - admissionrules/status
      - certrotations/status
      - etcdbackups/status
      - etcdsnapshots/status
      - hosts/status
      - hosttasks/status
      - nodeupgrades/status
      - ruleexceptions/status
    verbs: [get]
  # What 'daytwo status' judges by: the Nodes, the heartbeats of agents, and whether an operator runs.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list]
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [daytwo-operator]
    verbs: [get]
  # Whether notifications arrive.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [daytwo-notifications]
    verbs: [get, list, watch]
