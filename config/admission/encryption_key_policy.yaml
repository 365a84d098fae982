# The apiserver itself refuses an encryption key of the wrong length, and the change or removal of one that snapshots may depend on.
# That is every key: old snapshots need theirs after no EtcdBackup names it any more, and only the store knows whether there are any.
# A CustomResourceDefinition cannot see into Secrets; this policy can.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: encryption-key.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  # Argo CD, Flux and Helm leave the keys, and so their protection.
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: daytwo-system
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [secrets]
  matchConditions:
    - name: has-encryption-key
      expression: >-
        (object != null && has(object.data) && 'encryption.key' in object.data)
        || (oldObject != null && has(oldObject.data) && 'encryption.key' in oldObject.data)
  variables:
    - name: hasKey
      expression: object != null && has(object.data) && 'encryption.key' in object.data
  validations:
    # The namespace has a guard of its own. Once that has let it go, nothing may keep it from ending.
    - expression: >-
        variables.hasKey
        || (has(oldObject.metadata.annotations) && 'daytwo.dev/allow-deletion' in oldObject.metadata.annotations
        && oldObject.metadata.annotations['daytwo.dev/allow-deletion'] == 'true')
        || (namespaceObject != null && has(namespaceObject.metadata.deletionTimestamp))
      messageExpression: |-
        'Secret ' + oldObject.metadata.name + ' holds a backup key, and snapshots encrypted with it could never be restored without it. If no EtcdBackup names it, and you have a copy or need none of its snapshots, first run: kubectl -n daytwo-system annotate secret ' + oldObject.metadata.name + ' daytwo.dev/allow-deletion=true'
      reason: Forbidden
    # 32 bytes in base64 are 43 digits and one '='. The API hands Secret data over in base64 once more, which CEL cannot
    # decode here: 60 characters, of which the last four spell digit, '=' and the end of the text or a newline; PT0 would be '=='.
    - expression: >-
        !variables.hasKey
        || (object.data['encryption.key'].matches('^[A-Za-z0-9+/]{57}[DTjz]0[K=]$') && !object.data['encryption.key'].matches('PT0[K=]$'))
      messageExpression: |-
        'data["encryption.key"] of Secret ' + object.metadata.name + ' is not 32 random bytes written in base64 (44 characters, the last of them =): make such a key with: (umask 077; openssl rand -base64 32 > encryption.key); kubectl -n daytwo-system create secret generic ' + object.metadata.name + ' --from-file=encryption.key'
      reason: Invalid
    - expression: >-
        !variables.hasKey || oldObject == null || !has(oldObject.data) || !('encryption.key' in oldObject.data)
        || oldObject.data['encryption.key'] == object.data['encryption.key']
      messageExpression: |-
        'data["encryption.key"] of Secret ' + object.metadata.name + ' may not change: snapshots encrypted with it could never be restored. Create another Secret and name it in spec.encryption.keySecret'
      reason: Invalid
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: encryption-key.daytwo.dev
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/part-of: daytwo
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  policyName: encryption-key.daytwo.dev
  validationActions: [Deny]
