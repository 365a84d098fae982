# One small valid object of each kind that rules are often about: where generated edge cases begin. Most do what rules commonly ask for,
# so that a change of one field decides; the DaemonSet and the ReplicaSet do not.
apiVersion: v1
kind: Pod
metadata: {name: seed, labels: {app: seed-pod, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}, annotations: {note: seed}}
spec:
  containers:
    - name: main
      image: registry.k8s.io/pause:3.10
      command: [/pause]
      args: ["-v"]
      env: [{name: A, value: b}]
      ports: [{containerPort: 8080, name: http, protocol: TCP}]
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 100m, memory: 32Mi}}
      readinessProbe: {httpGet: {path: /ready, port: 8080}}
      livenessProbe: {tcpSocket: {port: 8080}}
      securityContext: {runAsNonRoot: true, runAsUser: 1000, privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}
      volumeMounts: [{name: data, mountPath: /data}]
    - name: helper
      image: ghcr.io/example/helper@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}
      securityContext: {readOnlyRootFilesystem: true}
  initContainers:
    - {name: init, image: "registry.k8s.io/pause:3.10", command: ["true"], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, runAsUser: 1000, capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}}}
  volumes: [{name: data, emptyDir: {}}]
  securityContext: {runAsNonRoot: true, fsGroup: 2000, seccompProfile: {type: RuntimeDefault}}
  hostNetwork: false
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{key: a, operator: Exists}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: seed, labels: {app: seed-deployment, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}, annotations: {note: seed}}
spec:
  replicas: 0
  selector: {matchLabels: {app: seed-deployment}}
  template:
    metadata: {labels: {app: seed-deployment}}
    spec:
      containers:
        - {name: main, image: "registry.k8s.io/pause:3.10", ports: [{containerPort: 8080}], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}, securityContext: {privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}}
        - {name: sidecar, image: "ghcr.io/example/sidecar:v1", ports: [{containerPort: 8080}], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}, securityContext: {privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}}
      volumes: [{name: cache, emptyDir: {}}]
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: seed, labels: {app: seed-statefulset, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}}
spec:
  replicas: 0
  serviceName: seed
  selector: {matchLabels: {app: seed-statefulset}}
  template:
    metadata: {labels: {app: seed-statefulset}}
    spec:
      containers:
        - {name: main, image: "registry.k8s.io/pause:3.10", ports: [{containerPort: 8080}], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}, securityContext: {privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}}
      initContainers:
        - {name: init, image: "registry.k8s.io/pause:3.10", command: ["true"], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, runAsUser: 1000, capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}}}
      volumes: [{name: data, emptyDir: {}}]
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: seed, labels: {app: seed-daemonset}}
spec: {selector: {matchLabels: {app: seed-daemonset}}, template: {metadata: {labels: {app: seed-daemonset}}, spec: {nodeSelector: {daytwo.dev/none: "true"}, containers: [{name: main, image: "nginx:1.29", ports: [{containerPort: 9100, hostPort: 9100}], securityContext: {privileged: true}}], initContainers: [{name: init, image: busybox}], volumes: [{name: host, hostPath: {path: /var/log}}], hostNetwork: true}}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: seed, labels: {app: seed-replicaset}}
spec: {replicas: 0, selector: {matchLabels: {app: seed-replicaset}}, template: {metadata: {labels: {app: seed-replicaset}}, spec: {containers: [{name: main, image: nginx}]}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: seed, labels: {app: seed-job, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}}
spec:
  suspend: true
  template:
    metadata: {labels: {app: seed-job}}
    spec:
      restartPolicy: Never
      containers:
        - {name: main, image: "registry.k8s.io/pause:3.10", ports: [{containerPort: 8080}], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}, securityContext: {privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}}
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: seed, labels: {app: seed-cronjob, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}}
spec:
  suspend: true
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: seed-cronjob}}
        spec:
          restartPolicy: Never
          containers:
            - {name: main, image: "registry.k8s.io/pause:3.10", ports: [{containerPort: 8080}], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}, securityContext: {privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}}
          initContainers:
            - {name: init, image: "registry.k8s.io/pause:3.10", command: ["true"], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, runAsUser: 1000, capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}}}
          volumes: [{name: data, emptyDir: {}}]
          securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: seed, labels: {app: seed-replicationcontroller, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}}
spec:
  replicas: 0
  selector: {app: seed-replicationcontroller}
  template:
    metadata: {labels: {app: seed-replicationcontroller}}
    spec:
      containers:
        - {name: main, image: "registry.k8s.io/pause:3.10", ports: [{containerPort: 8080}], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}, securityContext: {privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}}
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: seed, labels: {app: seed-podtemplate, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}}
template:
  metadata: {labels: {app: seed-podtemplate}}
  spec:
    containers:
      - {name: main, image: "registry.k8s.io/pause:3.10", ports: [{containerPort: 8080}], resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}, livenessProbe: {tcpSocket: {port: 8080}}, readinessProbe: {tcpSocket: {port: 8080}}, securityContext: {privileged: false, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}}
    securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
---
apiVersion: v1
kind: Service
metadata: {name: seed, labels: {app: seed-service, app.kubernetes.io/name: seed, app.kubernetes.io/part-of: seeds}, annotations: {note: seed}}
spec: {type: ClusterIP, selector: {app: seed-service}, ports: [{name: http, port: 80, targetPort: 8080, protocol: TCP}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: seed, labels: {app: seed-ingress}, annotations: {note: seed}}
spec: {ingressClassName: nginx, tls: [{hosts: [a.example.com], secretName: tls}], rules: [{host: a.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: seed, port: {number: 80}}}}]}}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: seed, labels: {app: seed-networkpolicy}}
spec: {podSelector: {matchLabels: {app: seed-networkpolicy}}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}], ports: [{port: 80}]}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: seed, labels: {app: seed-configmap}, annotations: {note: seed}}
data: {key: value, other: "1"}
---
apiVersion: v1
kind: Secret
metadata: {name: seed, labels: {app: seed-secret}}
type: Opaque
data: {key: c2VlZA==}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: seed, labels: {app: seed-serviceaccount}}
automountServiceAccountToken: false
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: seed, labels: {app: seed-persistentvolumeclaim}}
spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: seed, labels: {app: seed-namespace}, annotations: {note: seed}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: seed, labels: {app: seed-role}}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: seed, labels: {app: seed-rolebinding}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: seed}
subjects: [{kind: ServiceAccount, name: seed, namespace: default}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: seed, labels: {app: seed-poddisruptionbudget}}
spec: {minAvailable: 1, selector: {matchLabels: {app: seed-poddisruptionbudget}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: seed, labels: {app: seed-horizontalpodautoscaler}}
spec: {minReplicas: 1, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: seed}, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}
