# A rule about pods leaves out those that mirror a kubelet's own files.
apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: pods
spec:
  match:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods, pods/ephemeralcontainers]}]
  validations:
    - expression: object.spec.containers.all(c, !c.image.endsWith(':latest'))
      message: images need a fixed tag
