{{- $name := .Release.Name }}
{{- $ns := .Release.Namespace }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: gate, namespace: {{ $ns }}}
---
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: {{ $ns }}}
stringData: {port: "{{ .Values.port }}"}
---
apiVersion: v1
kind: Service
metadata: {name: gate, namespace: {{ $ns }}}
spec: {ports: [{port: 443}], selector: {app: gate}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: gate, namespace: {{ $ns }}}
spec:
  selector: {matchLabels: {app: gate}}
  template:
    metadata: {labels: {app: gate}}
    spec: {serviceAccountName: gate, containers: [{name: c, image: "gate:{{ .Values.port }}"}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{ $name }}-leader, namespace: kube-system}
rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ $name }}}
rules: [{apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ $name }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: gate, namespace: {{ $ns }}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: {{ $name }}}
webhooks:
- name: routes.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: gate, namespace: {{ $ns }}}}
  rules: [{apiGroups: [{{ $name }}.example.com], apiVersions: [v1], operations: [CONNECT], resources: [routes]}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: routes.{{ $name }}.example.com}
spec:
  group: {{ $name }}.example.com
  scope: Namespaced
  names: {kind: Route, plural: routes}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: migration
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: hook-succeeded}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: farewell
  annotations: {helm.sh/hook: pre-delete, helm.sh/hook-delete-policy: hook-succeeded}
{{- if .Values.legacy }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: legacy}
{{- end }}
