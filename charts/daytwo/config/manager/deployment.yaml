apiVersion: apps/v1
kind: Deployment
metadata:
  name: daytwo-operator
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: daytwo
spec:
  # One leads, the other takes over when it dies.
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: daytwo
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: daytwo
        app.kubernetes.io/component: operator
        app.kubernetes.io/part-of: daytwo
      annotations:
        kubectl.kubernetes.io/default-container: operator
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
    spec:
      serviceAccountName: daytwo
      priorityClassName: system-cluster-critical
      # When a node dies, DNS queries go to its dead DNS pod for most of a minute, and nothing can interrupt a lookup. Kubernetes' own settings
      # would let one lookup wait that long; with these it fails within seconds, and the retry finds a live pod.
      dnsConfig:
        options:
          - name: ndots
            value: "2"
          - name: timeout
            value: "2"
          - name: attempts
            value: "2"
      # Time to finish a step and to give up the lease.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: daytwo.dev/daytwo:0.1.0
          imagePullPolicy: Never
          args: [operator, --listen=0.0.0.0:8080, --health=0.0.0.0:8081]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # The root file system is read-only: no debugger port.
            - name: DOTNET_EnableDiagnostics
              value: "0"
          ports:
            - name: http
              containerPort: 8080
            # For kubelet alone, so that whoever reads metrics cannot delay it.
            - name: health
              containerPort: 8081
          livenessProbe:
            httpGet:
              path: /livez
              port: health
            initialDelaySeconds: 10
            periodSeconds: 20
            # A busy node is no reason to restart the container.
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 2
          resources:
            # Memory is bounded at any size of backup. No CPU limit: a throttled backup is a late one.
            requests:
              cpu: 50m
              memory: 96Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # Verifying a snapshot takes as much space as the etcd database, encrypted: this is enough for two at once of 8 GiB, the most
        # that etcd recommends. The volume is why 'kubectl drain' needs --delete-emptydir-data; nothing in it outlives a backup.
        - name: tmp
          emptyDir:
            sizeLimit: 17Gi
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      # Root on its node can take the operator's token, so it avoids workers. A requirement would leave it pending in a cluster
      # whose control plane has no Nodes; 'daytwo install' and Helm, which see the Nodes, add one.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - key: node-restriction.kubernetes.io/daytwo
                    operator: Exists
            - weight: 100
              preference:
                matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: Exists
      # Each on a node of its own where there are two; pods of an earlier revision do not count. With ScheduleAnyway, maxSkew only
      # weakens this preference: at 1 it would outweigh the affinity, and put the second pod of a single control plane on a worker.
      topologySpreadConstraints:
        - maxSkew: 3
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: daytwo
              app.kubernetes.io/component: operator
          matchLabelKeys: [pod-template-hash]
