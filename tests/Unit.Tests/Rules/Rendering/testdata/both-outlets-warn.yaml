apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: both-outlets
spec:
  mode: Warn
  outlet: Both
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [configmaps]
  validations:
    - expression: "object.metadata.name != 'bad'"
      message: bad is no name
