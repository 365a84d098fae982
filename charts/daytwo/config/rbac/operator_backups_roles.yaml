# What the operator may do for EtcdBackups. The ClusterRole has the name of the one that once held all of the operator's rights, so that
# applying this file takes the others away from it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-operator
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  # The spec is the user's: patch is for the finalizer, and for the annotation with which an upgrade asks for a run.
  - apiGroups: [daytwo.dev]
    resources: [etcdbackups]
    verbs: [get, list, watch, patch]
  - apiGroups: [daytwo.dev]
    resources: [etcdsnapshots]
    verbs: [get, list, watch, create, delete]
  - apiGroups: [daytwo.dev]
    resources: [etcdbackups/status, etcdsnapshots/status]
    verbs: [patch]
  # Its UID tells this cluster's snapshots from those of others.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daytwo-operator
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daytwo-operator
subjects:
  - kind: ServiceAccount
    name: daytwo
    namespace: daytwo-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-operator-backups
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  # No list, no watch: a Secret nobody named in a spec is never read.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-operator-backups
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-operator-backups
subjects:
  - kind: ServiceAccount
    name: daytwo
    namespace: daytwo-system
