apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: replicas
  uid: 11111111-2222-3333-4444-555555555555
spec:
  match:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [deployments]
        scope: Namespaced
    excludeResourceRules:
      - apiGroups: [apps]
        apiVersions: ["*"]
        operations: [UPDATE]
        resources: [deployments]
        resourceNames: [legacy]
    namespaceSelector:
      matchLabels:
        tier: b
        env: prod
    objectSelector:
      matchExpressions:
        - {key: managed, operator: Exists}
        - {key: team, operator: In, values: [a, b]}
    matchConditions:
      - name: not-system
        expression: "!request.userInfo.username.startsWith('system:')"
  variables:
    - name: replicas
      expression: "object == null ? 0 : object.spec.?replicas.orValue(1)"
  validations:
    - expression: variables.replicas <= 5
      message: at most 5 replicas are allowed
      messageExpression: "'at most 5 replicas are allowed, not ' + string(variables.replicas)"
      reason: Forbidden
    - expression: request.operation != 'DELETE'
      message: deployments are kept
  auditAnnotations:
    - key: replicas
      valueExpression: string(variables.replicas)
