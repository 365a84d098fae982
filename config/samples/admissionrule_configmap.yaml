# Which registries are allowed is kept in a ConfigMap, so that another team can change it. With mode Enforce, it refuses
# all pods while that is missing.
apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: registries-of-the-platform
spec:
  mode: Warn
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [pods]
  params:
    configMap:
      name: allowed-registries
      namespace: platform
      parameterNotFoundAction: Deny
  validations:
    - expression: object.spec.containers.all(c, params.data.prefixes.split(' ').exists(p, c.?image.orValue('').startsWith(p)))
      message: images must come from a registry that the ConfigMap platform/allowed-registries lists
