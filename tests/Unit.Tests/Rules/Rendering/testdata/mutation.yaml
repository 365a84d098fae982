apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: labels
spec:
  failurePolicy: Ignore
  reinvocationPolicy: IfNeeded
  match:
    matchPolicy: Exact
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, DELETE]
        resources: [configmaps]
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [secrets]
  mutations:
    - jsonPatch:
        expression: |-
          [JSONPatch{op: "add", path: "/metadata/annotations", value: {"touched": "yes"}}]
    - applyConfiguration:
        expression: |-
          Object{metadata: Object.metadata{labels: {"applied": "yes"}}}
