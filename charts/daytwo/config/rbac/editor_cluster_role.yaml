# For people: ask for backups. A backup holds every Secret of the cluster, so this is as powerful as the cluster's own role
# edit bound cluster-wide, which it is part of. Snapshots are the operator's to write.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-editor
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [daytwo.dev]
    resources: [etcdbackups]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [daytwo.dev]
    resources: [etcdbackups/status, etcdsnapshots/status]
    verbs: [get]
  - apiGroups: [daytwo.dev]
    resources: [etcdsnapshots]
    verbs: [get, list, watch]
  # Their script ec2.setup may hold passwords, so they are for those who may read Secrets.
  - apiGroups: [daytwo.dev]
    resources: [nodeclaims, nodepools]
    verbs: [get, list, watch]
  - apiGroups: [daytwo.dev]
    resources: [nodeclaims/status, nodepools/status]
    verbs: [get]
