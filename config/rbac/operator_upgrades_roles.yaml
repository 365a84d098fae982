# What the operator may do for NodeUpgrades, besides operator_machines_roles.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-operator-upgrades
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  - apiGroups: [daytwo.dev]
    resources: [nodeupgrades]
    verbs: [list, watch]
  - apiGroups: [daytwo.dev]
    resources: [nodeupgrades/status]
    verbs: [patch]
  # The backup before an upgrade.
  - apiGroups: [daytwo.dev]
    resources: [etcdbackups]
    verbs: [create]
  # Workers whose programs are upgraded: nothing new starts there, and their pods move elsewhere as far as budgets allow.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [patch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, delete]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list]
  # What decides whether those pods find another node.
  - apiGroups: [""]
    resources: [persistentvolumes, persistentvolumeclaims, namespaces]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses, csinodes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daytwo-operator-upgrades
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daytwo-operator-upgrades
subjects:
  - kind: ServiceAccount
    name: daytwo
    namespace: daytwo-system
