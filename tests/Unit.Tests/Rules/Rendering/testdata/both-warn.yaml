apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: both
spec:
  mode: Warn
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: ["*"]
        resources: [configmaps]
  validations:
    - expression: "object == null || object.metadata.name != 'bad'"
      message: bad is no name
  mutations:
    - jsonPatch:
        expression: "[JSONPatch{op: 'add', path: '/data', value: {'a': 'b'}}]"
