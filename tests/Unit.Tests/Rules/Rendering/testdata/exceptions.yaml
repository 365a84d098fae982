apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: excepted
spec:
  mode: Shadow
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [configmaps]
    matchConditions:
      - name: own
        expression: "true"
  validations:
    - expression: "false"
      message: never
---
apiVersion: daytwo.dev/v1alpha1
kind: RuleException
metadata:
  name: everything
spec:
  rules: [other, excepted]
  match:
    namespaces: [a, b, team-*]
    names: [one, batch-*, web-*]
    objectSelector:
      matchLabels: {app: x, blank: ""}
      matchExpressions:
        - {key: env, operator: In, values: [dev, test]}
        - {key: tier, operator: NotIn, values: [gold]}
        - {key: legacy, operator: Exists}
        - {key: strict, operator: DoesNotExist}
    condition: |-
      request.userInfo.username == 'ci' // the deployer
  owner: a@example.com
  reason: test
  expiresAt: "2027-01-01T00:00:00Z"
---
apiVersion: daytwo.dev/v1alpha1
kind: RuleException
metadata:
  name: brief
spec:
  rules: [excepted]
  match:
    names: [one]
  owner: a@example.com
  reason: test
  expiresAt: "2026-12-24T00:00:00Z"
---
apiVersion: daytwo.dev/v1alpha1
kind: RuleException
metadata:
  name: over
spec:
  rules: [excepted]
  match:
    condition: "true"
  owner: a@example.com
  reason: test
  expiresAt: "2026-12-01T00:00:00Z"
---
apiVersion: daytwo.dev/v1alpha1
kind: RuleException
metadata:
  name: of-another-rule
spec:
  rules: [other]
  match:
    condition: "true"
  owner: a@example.com
  reason: test
  expiresAt: "2027-01-01T00:00:00Z"
