# New pods get no API token unless they set automountServiceAccountToken. Most programs never use the API, but a stolen
# token gives access to it. It holds in namespaces with the label example.com/no-token-automount=true, because controllers
# and the pod network need their tokens, and seldom say so.
apiVersion: daytwo.dev/v1alpha1
kind: AdmissionRule
metadata:
  name: no-token-automount
  labels:
    app.kubernetes.io/part-of: daytwo-rules
  annotations:
    daytwo.dev/severity: medium
    daytwo.dev/category: Access
spec:
  match:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
    namespaceSelector:
      matchLabels:
        example.com/no-token-automount: "true"
    matchConditions:
      - name: says-nothing
        expression: object.?spec.?containers.orValue(null) != null && !has(object.spec.automountServiceAccountToken)
  mutations:
    - jsonPatch:
        expression: >-
          [JSONPatch{op: 'add', path: '/spec/automountServiceAccountToken', value: false}]
    # The API has already added the token volume and its mounts: remove them too, from the last to the first.
    - jsonPatch:
        expression: >-
          lists.range(object.spec.?volumes.orValue([]).size()).reverse()
          .filter(i, object.spec.volumes[i].name.startsWith('kube-api-access-') && has(object.spec.volumes[i].projected))
          .map(i, JSONPatch{op: 'remove', path: '/spec/volumes/' + string(i)})
    - jsonPatch:
        expression: >-
          ['containers', 'initContainers'].map(kind, lists.range((kind in object.spec ? object.spec[kind] : []).size())
          .map(i, lists.range(object.spec[kind][i].?volumeMounts.orValue([]).size()).reverse()
          .filter(j, object.spec[kind][i].volumeMounts[j].name.startsWith('kube-api-access-')
          && object.spec[kind][i].volumeMounts[j].mountPath == '/var/run/secrets/kubernetes.io/serviceaccount')
          .map(j, JSONPatch{op: 'remove', path: '/spec/' + kind + '/' + string(i) + '/volumeMounts/' + string(j)}))).flatten().flatten()
