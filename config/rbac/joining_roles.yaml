# What a machine may do that joins the cluster: read what the cluster is like, get Daytwo's program, and ask for its certificates. It logs in
# as a ServiceAccount with its own name, whose token is valid for minutes and ends when the machine has joined.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daytwo-joining
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  - apiGroups: [certificates.k8s.io]
    resources: [certificatesigningrequests]
    verbs: [create, get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daytwo-joining
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daytwo-joining
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:serviceaccounts:daytwo-joining
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-joining
  namespace: daytwo-joining
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [cluster]
    verbs: [get]
  # The login of the mirror from which it fetches its binaries.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [mirror]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-joining
  namespace: daytwo-joining
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-joining
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:serviceaccounts:daytwo-joining
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-joining
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  - apiGroups: [""]
    resources: [services/proxy]
    resourceNames: ["daytwo-operator:http"]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-joining
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-joining
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:serviceaccounts:daytwo-joining
---
# The operator reads what the cluster is like, too. What it writes here for the machines of node pools is in operator_pools_roles.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-operator
  namespace: daytwo-joining
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [cluster, kube-root-ca.crt]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-operator
  namespace: daytwo-joining
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: daytwo-operator
subjects:
  - kind: ServiceAccount
    name: daytwo
    namespace: daytwo-system
---
# Agents set routes to the machines that the description of the cluster names, and to no others.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: daytwo-agent
  namespace: daytwo-joining
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  # Argo CD, Flux and Helm cannot remove the agents, so they leave this right.
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [cluster]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: daytwo-agent
  namespace: daytwo-joining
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
