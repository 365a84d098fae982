# What the operator may do wherever machines have agents: see whether these still report, give them their tasks, and approve the
# certificates that they ask for.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-operator-machines
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  - apiGroups: [daytwo.dev]
    resources: [hosts]
    verbs: [get, list, watch, create]
  - apiGroups: [daytwo.dev]
    resources: [hosts/status]
    verbs: [patch]
  # The spec of a task cannot be changed: patch is for the annotation that gives up one that does not end.
  - apiGroups: [daytwo.dev]
    resources: [hosttasks]
    verbs: [list, watch, create, patch, delete]
  # Certificates are approved when they are for the machine's own name and addresses, which its Node or NodeClaim has.
  - apiGroups: [daytwo.dev]
    resources: [nodeclaims]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  - apiGroups: [certificates.k8s.io]
    resources: [certificatesigningrequests]
    verbs: [list, watch]
  - apiGroups: [certificates.k8s.io]
    resources: [certificatesigningrequests/approval]
    verbs: [patch]
  - apiGroups: [certificates.k8s.io]
    resources: [signers]
    resourceNames: [daytwo.dev/cluster, kubernetes.io/kubelet-serving]
    verbs: [approve]
  # A fence is lifted when the old pods and volumes of its Node are gone.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [patch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [volumeattachments]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daytwo-operator-machines
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daytwo-operator-machines
subjects:
  - kind: ServiceAccount
    name: daytwo
    namespace: daytwo-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-operator-machines
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  # Whoever holds this Lease may stop a part of the control plane.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [daytwo-control-plane]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-operator-machines
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-operator-machines
subjects:
  - kind: ServiceAccount
    name: daytwo
    namespace: daytwo-system
---
# The heartbeats of agents.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-operator-machines
  namespace: daytwo-heartbeats
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-operator-machines
  namespace: daytwo-heartbeats
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-operator-machines
subjects:
  - kind: ServiceAccount
    name: daytwo
    namespace: daytwo-system
