# Copies the label example.com/cost-center from a namespace to its new workloads and services that do not have it. For
# another label, replace that name everywhere.
apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: add-label
  labels:
    app.kubernetes.io/part-of: daytwo-rules
  annotations:
    daytwo.dev/severity: low
    daytwo.dev/category: Best Practices
spec:
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods, services]
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [daemonsets, deployments, statefulsets]
      - apiGroups: [batch]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [cronjobs, jobs]
    namespaceSelector:
      matchExpressions:
        - key: example.com/cost-center
          operator: Exists
    matchConditions:
      - name: has-it-not
        expression: "!('example.com/cost-center' in object.metadata.?labels.orValue({}))"
  variables:
    - name: value
      expression: namespaceObject.metadata.labels['example.com/cost-center']
  mutations:
    - jsonPatch:
        expression: >-
          (has(object.metadata.labels) ? [] : [JSONPatch{op: 'add', path: '/metadata/labels', value: {}}])
          + [JSONPatch{op: 'add', path: '/metadata/labels/' + jsonpatch.escapeKey('example.com/cost-center'), value: variables.value}]
