# The agent of a machine writes about this machine only: a stolen agent certificate harms no other one.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: host.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  # Argo CD, Flux and Helm cannot remove the agents, so they leave the policies that confine them.
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [daytwo.dev]
        apiVersions: ['*']
        operations: [CREATE, UPDATE]
        resources: [hosts, hosts/status, hosttasks/status]
  matchConditions:
    - name: is-agent
      expression: "'daytwo:hosts' in request.userInfo.groups"
  validations:
    - expression: request.userInfo.username == 'daytwo:host:' + object.metadata.name
      messageExpression: >-
        request.userInfo.username + ' may not write about ' + object.metadata.name + ': the agent of a machine reports on this machine only'
      reason: Forbidden
    # 'daytwo status' judges the stored keys by this field, also for users who may not read which machines belong to the control plane.
    - expression: "'daytwo:controllers' in request.userInfo.groups || !has(object.status) || !has(object.status.keyCopy)"
      message: only the agent of a control plane machine reports status.keyCopy
      reason: Forbidden
    # The operator counts its attempts there.
    - expression: "object.?status.?repair == (oldObject == null ? optional.none() : oldObject.?status.?repair)"
      message: only the operator writes status.repair
      reason: Forbidden
---
# An agent that renewed the Lease of another machine would hide that this one is silent.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: heartbeat.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: daytwo-heartbeats
    resourceRules:
      - apiGroups: [coordination.k8s.io]
        apiVersions: ['*']
        operations: [CREATE, UPDATE]
        resources: [leases]
  matchConditions:
    - name: is-agent
      expression: "'daytwo:hosts' in request.userInfo.groups"
  validations:
    - expression: request.userInfo.username == 'daytwo:host:' + object.metadata.name
      messageExpression: >-
        request.userInfo.username + ' may not renew the Lease ' + object.metadata.name + ': the agent of a machine has the Lease of its name only'
      reason: Forbidden
---
# A task that runs keeps its name taken, so that nothing else is begun on the machine meanwhile.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: host-task.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [daytwo.dev]
        apiVersions: ['*']
        operations: [DELETE]
        resources: [hosttasks]
  validations:
    - expression: >-
        !has(oldObject.status) || !has(oldObject.status.state) || oldObject.status.state != 'Running'
        || (has(oldObject.metadata.annotations) && 'daytwo.dev/abandoned' in oldObject.metadata.annotations)
      messageExpression: >-
        'the agent of ' + oldObject.metadata.name + ' is working on this task: wait until it has ended. If the machine is gone for good, run: kubectl annotate hosttask ' + oldObject.metadata.name + ' daytwo.dev/abandoned=true'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: host.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  policyName: host.daytwo.dev
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: host-task.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  policyName: host-task.daytwo.dev
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: heartbeat.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  policyName: heartbeat.daytwo.dev
  validationActions: [Deny]
