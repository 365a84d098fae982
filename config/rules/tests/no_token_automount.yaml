rules: [../mutating/no_token_automount.yaml]
cases:
  - name: a pod that says nothing gets no token
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: a:1}]}}
    namespace: {name: shop, labels: {example.com/no-token-automount: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: a:1}], automountServiceAccountToken: false}}
  - name: a pod that asks for one keeps it
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {automountServiceAccountToken: true, containers: [{name: c, image: a:1}]}}
    namespace: {name: shop, labels: {example.com/no-token-automount: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {automountServiceAccountToken: true, containers: [{name: c, image: a:1}]}}
  - name: the token that the API has mounted already goes, and nothing else
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {volumes: [{name: data, emptyDir: {}}, {name: kube-api-access-x1y2z, projected: {sources: []}}], initContainers: [{name: i, image: a:1, volumeMounts: [{name: kube-api-access-x1y2z, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}], containers: [{name: c, image: a:1, volumeMounts: [{name: data, mountPath: /data}, {name: kube-api-access-x1y2z, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}]}}
    namespace: {name: shop, labels: {example.com/no-token-automount: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {volumes: [{name: data, emptyDir: {}}], initContainers: [{name: i, image: a:1, volumeMounts: []}], containers: [{name: c, image: a:1, volumeMounts: [{name: data, mountPath: /data}]}], automountServiceAccountToken: false}}
  - name: a pod without a spec is left to the API
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}}
    namespace: {name: shop, labels: {example.com/no-token-automount: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}}
  - name: a namespace without the label is left alone
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {serviceAccountName: flannel, containers: [{name: c, image: "a:1"}]}}
    namespace: {name: kube-flannel}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {serviceAccountName: flannel, containers: [{name: c, image: "a:1"}]}}
