# What the agents of machines may do, which log in as daytwo:host:NAME of the group daytwo:hosts. The policy host.daytwo.dev confines each
# to the objects of its own machine. They read no Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-agent
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  # Argo CD, Flux and Helm cannot remove the agents, so they leave these rights: agents keep the routes to pods.
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
rules:
  # The operator creates Hosts. An agent that could would bring a removed machine back.
  - apiGroups: [daytwo.dev]
    resources: [hosts]
    verbs: [get, list, watch]
  - apiGroups: [daytwo.dev]
    resources: [hosttasks]
    verbs: [get, list, watch]
  # A machine does not update itself while a NodeUpgrade does that.
  - apiGroups: [daytwo.dev]
    resources: [nodeupgrades]
    verbs: [list]
  # For the routes to the pods of new workers.
  - apiGroups: [daytwo.dev]
    resources: [nodeclaims]
    verbs: [list, watch]
  - apiGroups: [daytwo.dev]
    resources: [hosts/status, hosttasks/status]
    verbs: [patch]
  # To renew the certificates of their machines; the operator approves only what is a machine's own.
  - apiGroups: [certificates.k8s.io]
    resources: [certificatesigningrequests]
    verbs: [create, get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daytwo-agent
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daytwo-agent
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: daytwo:hosts
---
# The agents of controllers, whose machines have the cluster's authorities, sign what the operator approved if they come to the same
# verdict, and read the metrics of their kube-apiserver.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-signer
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
rules:
  - apiGroups: [certificates.k8s.io]
    resources: [certificatesigningrequests]
    verbs: [list, watch]
  - apiGroups: [certificates.k8s.io]
    resources: [certificatesigningrequests/status]
    verbs: [patch]
  - apiGroups: [certificates.k8s.io]
    resources: [signers]
    resourceNames: [daytwo.dev/cluster]
    verbs: [sign]
  # What they judge by: the address of a new machine, who runs pods, and how long certificates should be valid.
  - apiGroups: [daytwo.dev]
    resources: [nodeclaims]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  - apiGroups: [daytwo.dev]
    resources: [certrotations]
    verbs: [list]
  # Which APIs someone uses that a later release removes.
  - nonResourceURLs: [/metrics]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daytwo-signer
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daytwo-signer
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: daytwo:controllers
---
# Agents look at who may stop a part of the control plane, and cannot change it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-agent
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [daytwo-control-plane]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-agent
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-agent
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: daytwo:hosts
---
# The heartbeats of agents. The policy heartbeat.daytwo.dev confines each to the Lease of its own machine.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-agent
  namespace: daytwo-heartbeats
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-agent
  namespace: daytwo-heartbeats
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-agent
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: daytwo:hosts
