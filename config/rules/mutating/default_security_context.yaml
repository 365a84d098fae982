# Sets what the restricted pod security standard requires on new pods that do not set it themselves: the runtime's
# seccomp profile, no privilege escalation and no capabilities. It only matches pods, since the pods of every controller
# pass here. It holds in namespaces with the label example.com/default-security-context=true, because many images, and the
# pods of networks and storage drivers, do not start without capabilities.
apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: default-security-context
  labels:
    app.kubernetes.io/part-of: daytwo-rules
  annotations:
    daytwo.dev/severity: medium
    daytwo.dev/category: Pod Security Standards (Restricted)
spec:
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
    namespaceSelector:
      matchLabels:
        example.com/default-security-context: "true"
    matchConditions:
      # The API reports invalid pods itself, after mutations.
      - name: has-containers
        expression: object.?spec.?containers.orValue(null) != null
  variables:
    - name: containers
      expression: object.spec.?containers.orValue([]) + object.spec.?initContainers.orValue([])
    - name: paths
      expression: >-
        lists.range(object.spec.?containers.orValue([]).size()).map(i, '/spec/containers/' + string(i) + '/securityContext')
        + lists.range(object.spec.?initContainers.orValue([]).size()).map(i, '/spec/initContainers/' + string(i) + '/securityContext')
  mutations:
    - jsonPatch:
        expression: >-
          (has(object.spec.securityContext) ? [] : [JSONPatch{op: 'add', path: '/spec/securityContext', value: {}}])
          + (has(object.spec.securityContext) && has(object.spec.securityContext.seccompProfile) ? []
          : [JSONPatch{op: 'add', path: '/spec/securityContext/seccompProfile', value: {'type': 'RuntimeDefault'}}])
    - jsonPatch:
        expression: >-
          lists.range(variables.containers.size()).filter(i, !has(variables.containers[i].securityContext))
          .map(i, JSONPatch{op: 'add', path: variables.paths[i], value: {}})
          + lists.range(variables.containers.size())
          .filter(i, !has(variables.containers[i].securityContext) || !has(variables.containers[i].securityContext.allowPrivilegeEscalation))
          .filter(i, variables.containers[i].?securityContext.?privileged.orValue(false) != true
          && !variables.containers[i].?securityContext.?capabilities.?add.orValue([]).exists(a, a in ['SYS_ADMIN', 'CAP_SYS_ADMIN']))
          .map(i, JSONPatch{op: 'add', path: variables.paths[i] + '/allowPrivilegeEscalation', value: false})
          + lists.range(variables.containers.size())
          .filter(i, !has(variables.containers[i].securityContext) || !has(variables.containers[i].securityContext.capabilities))
          .map(i, JSONPatch{op: 'add', path: variables.paths[i] + '/capabilities', value: {'drop': ['ALL']}})
