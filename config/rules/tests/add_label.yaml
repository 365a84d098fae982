rules: [../mutating/add_label.yaml]
cases:
  - name: a pod without labels gets the label
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: a:1}]}}
    namespace: {name: shop, labels: {example.com/cost-center: "42"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a, labels: {example.com/cost-center: "42"}}, spec: {containers: [{name: c, image: a:1}]}}
  - name: other labels stay
    object: {apiVersion: v1, kind: Service, metadata: {name: a, labels: {app: web}}, spec: {ports: [{port: 80}]}}
    namespace: {name: shop, labels: {example.com/cost-center: "42"}}
    expect: allow
    result: {apiVersion: v1, kind: Service, metadata: {name: a, labels: {app: web, example.com/cost-center: "42"}}, spec: {ports: [{port: 80}]}}
  - name: a label that is there stays as it is
    object: {apiVersion: v1, kind: Pod, metadata: {name: a, labels: {example.com/cost-center: "1"}}, spec: {containers: [{name: c, image: a:1}]}}
    namespace: {name: shop, labels: {example.com/cost-center: "42"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a, labels: {example.com/cost-center: "1"}}, spec: {containers: [{name: c, image: a:1}]}}
  - name: a namespace without the label is left alone
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {serviceAccountName: flannel, containers: [{name: c, image: "a:1"}]}}
    namespace: {name: kube-flannel}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {serviceAccountName: flannel, containers: [{name: c, image: "a:1"}]}}
