apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: values
spec:
  mode: Audit
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [configmaps]
  params:
    values:
      - name: registries
        value: [registry.k8s.io/, "it's/"]
      - name: maximum
        value: 3
      - name: ratio
        value: 1.5
      - name: strict
        value: true
      - name: mixed
        value: [1, two, {three: 3}, [4], 5.5]
      - name: tree
        value: {a: 1, b: {c: "line\nbreak"}}
      - name: empty
        value: []
      - name: same
        value: {one: "1", two: "2"}
  variables:
    - name: first
      expression: variables.registries[0]
  validations:
    - expression: >-
        variables.first == 'registry.k8s.io/' && variables.maximum == 3 && variables.ratio > 1.0 && variables.strict && variables.mixed[2].three == 3
        && variables.tree.b.c.contains('\n') && variables.empty.size() == 0 && variables.same.two == '2' && variables.registries[1] == "it's/"
      message: values are not what was written
