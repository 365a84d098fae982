# Two deletions take backups with them, and 'kubectl delete -k config/default' asks for both: deleting the namespace deletes the Secrets with
# the backup keys; deleting a definition deletes every object of its kind, and with spec.deletionPolicy Delete the stored snapshots too.
# The apiserver refuses both until 'daytwo uninstall' has saved the keys and removed this policy. The finalizer keeps the policy in force
# when the same kubectl command deletes it along with the rest, and is then run again.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: deletion-guard.daytwo.dev
  finalizers: [daytwo.dev/uninstall]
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
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [namespaces]
        resourceNames: [daytwo-system]
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [customresourcedefinitions]
        resourceNames:
          - admissionrules.daytwo.dev
          - certrotations.daytwo.dev
          - etcdbackups.daytwo.dev
          - etcdsnapshots.daytwo.dev
          - hosts.daytwo.dev
          - hosttasks.daytwo.dev
          - nodeclaims.daytwo.dev
          - nodepools.daytwo.dev
          - nodeupgrades.daytwo.dev
          - ruleexceptions.daytwo.dev
  validations:
    - expression: request.resource.resource != 'namespaces'
      message: >-
        the Secrets in this namespace may hold the only copy of a backup key, and no backup can be restored without its key. To uninstall Daytwo, run 'daytwo uninstall --save-keys DIR'
      reason: Forbidden
    - expression: request.resource.resource != 'customresourcedefinitions'
      message: >-
        this would delete every object of the CRD, and with them the renewal of certificates, an upgrade under way, the workers of NodePools or the stored snapshots of EtcdBackups with deletionPolicy Delete. To uninstall Daytwo, run 'daytwo uninstall --save-keys DIR'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: deletion-guard.daytwo.dev
  finalizers: [daytwo.dev/uninstall]
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  policyName: deletion-guard.daytwo.dev
  validationActions: [Deny]
