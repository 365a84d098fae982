rules: [../mutating/default_security_context.yaml]
cases:
  - name: a pod that says nothing gets everything
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:1"}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:1", securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}], securityContext: {seccompProfile: {type: RuntimeDefault}}}}
  - name: what a pod says stays
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {fsGroup: 1, seccompProfile: {type: Unconfined}}, containers: [{name: c, image: "a:1", securityContext: {allowPrivilegeEscalation: true, capabilities: {add: [NET_ADMIN]}}}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {fsGroup: 1, seccompProfile: {type: Unconfined}}, containers: [{name: c, image: "a:1", securityContext: {allowPrivilegeEscalation: true, capabilities: {add: [NET_ADMIN]}}}]}}
  - name: what it leaves out beside is filled in
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {fsGroup: 1}, containers: [{name: c, image: "a:1", securityContext: {runAsUser: 1}}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {fsGroup: 1, seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: "a:1", securityContext: {runAsUser: 1, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  - name: each container by itself
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: "a:1", securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}, {name: d, image: "a:1"}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: "a:1", securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}, {name: d, image: "a:1", securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  - name: a privileged container is not forbidden to escalate, which would be invalid
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:1", securityContext: {privileged: true}}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:1", securityContext: {privileged: true, capabilities: {drop: [ALL]}}}], securityContext: {seccompProfile: {type: RuntimeDefault}}}}
  - name: nor one with CAP_SYS_ADMIN
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:1", securityContext: {capabilities: {add: [SYS_ADMIN]}}}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:1", securityContext: {capabilities: {add: [SYS_ADMIN]}}}], securityContext: {seccompProfile: {type: RuntimeDefault}}}}
  - name: a pod without a spec is left to the API
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}}
  - name: what makes pods is left alone, for its pods pass here
    object: {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "a:1"}]}}}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "a:1"}]}}}}
  - name: a change is left alone
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:2"}]}}
    oldObject: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:1"}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: "a:2"}]}}
  - name: init containers and sidecars too
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: 'a:1'}], initContainers: [{name: i, image: 'a:1'}, {name: s, image: 'a:1', restartPolicy: Always, securityContext: {runAsUser: 1}}]}}
    namespace: {name: shop, labels: {example.com/default-security-context: "true"}}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {seccompProfile: {type: RuntimeDefault}}, containers: [{name: c, image: 'a:1', securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}], initContainers: [{name: i, image: 'a:1', securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}, {name: s, image: 'a:1', restartPolicy: Always, securityContext: {runAsUser: 1, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}
  - name: a namespace without the label is left alone
    object: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {serviceAccountName: flannel, containers: [{name: c, image: "a:1"}]}}
    namespace: {name: kube-flannel}
    expect: allow
    result: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {serviceAccountName: flannel, containers: [{name: c, image: "a:1"}]}}
