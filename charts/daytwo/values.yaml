# yaml-language-server: $schema=values.schema.json

# The image of the operator and the webhook server.
image:
  # Its name, without a tag. No registry has daytwo.dev/daytwo: that image is imported on each node.
  repository: daytwo.dev/daytwo
  # If empty, it is the chart's appVersion.
  tag: ""
  # Pins the image, such as sha256:0123... A digest wins over the tag.
  digest: ""
  # If empty, it is Never for an image of daytwo.dev, and IfNotPresent for all others.
  pullPolicy: ""

# Secrets in daytwo-system for a private registry, such as [{name: registry}].
imagePullSecrets: []

# The custom resources to install, such as [EtcdBackup]. The operator gets only the rights that they need. Empty means all.
kinds: []

# Whether the namespace daytwo-system is part of the release. Set false if something else creates it.
createNamespace: true

# The name of a Secret in daytwo-system. The URL in its key 'url' gets each concern of 'daytwo status'.
notifySecret: ""

# The operator. One pod leads, and another one takes over when it dies.
operator:
  # The number of pods. It is 1 if the chart selects the Nodes, and finds only one.
  replicas: 2
  # Requests and limits. A CPU limit would delay backups and admission requests.
  resources:
    requests: {cpu: 50m, memory: 96Mi}
    limits: {memory: 512Mi}
  # Labels that a node must have to run the pods. If empty, the chart selects the Nodes with the label
  # node-restriction.kubernetes.io/daytwo, or else those of the control plane, if there are any.
  nodeSelector: {}
  # The affinity of the pods. Without a nodeAffinity, they prefer those Nodes.
  affinity: {}
  # The tolerations of the pods.
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
  # If empty, the pods prefer different nodes.
  topologySpreadConstraints: []
  # The priority class of the pods.
  priorityClassName: system-cluster-critical
  # Further labels of the pods.
  podLabels: {}
  # Further annotations of the pods.
  podAnnotations: {}
  # Further environment variables, such as HTTPS_PROXY.
  extraEnv: []
  # Further volumes, such as the one of a filesystem store.
  extraVolumes: []
  # Where the further volumes are mounted.
  extraVolumeMounts: []

# The webhook server. Its pods have the same values as those of the operator.
webhooks:
  # Only AdmissionRules with the outlet Webhook or Both need it.
  enabled: false
  replicas: 2
  resources:
    requests: {cpu: 100m, memory: 96Mi}
    limits: {memory: 512Mi}
  nodeSelector: {}
  affinity: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
  topologySpreadConstraints: []
  priorityClassName: system-cluster-critical
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Objects for the Prometheus Operator and Grafana.
monitoring:
  # A PodMonitor that scrapes all pods of Daytwo.
  podMonitor: {enabled: false}
  # A PrometheusRule with the alerts.
  prometheusRule: {enabled: false}
  # A ConfigMap with the dashboard for Grafana.
  dashboard: {enabled: false}
  # The namespace of these objects.
  namespace: daytwo-system
  # Labels by which Prometheus selects them, such as {release: kube-prometheus-stack}.
  labels: {}
  # The address of the page that alerts link to.
  runbookUrl: docs/reference/alerts.md

# NetworkPolicies that let only apiservers, machines and Prometheus connect to the pods.
networkPolicy:
  # They have an effect only if the cluster's network enforces them.
  enabled: false
  # The range of the cluster's pods, such as 10.244.0.0/16. The policies need it.
  podCIDR: ""
  # The namespace in which Prometheus runs.
  prometheusNamespace: monitoring
