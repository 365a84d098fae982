apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: configmap
spec:
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [services]
    matchConditions:
      - name: switched-on
        expression: params.data.enabled == 'true'
  params:
    configMap:
      selector:
        matchLabels: {params: services}
      namespace: platform
      parameterNotFoundAction: Allow
  validations:
    - expression: object.spec.type in params.data.types.split(',')
      message: this type of service is not allowed
  mutations:
    - jsonPatch:
        expression: "[JSONPatch{op: 'add', path: '/metadata/annotations', value: {'by': params.data.owner}}]"
