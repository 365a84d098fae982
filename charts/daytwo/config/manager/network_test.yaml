# Has no pods, except for some seconds on a worker that is being tested. The agent there connects from within the pod's sandbox.
# The container never starts, so no worker needs an image, and the operator needs no right to create pods.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: daytwo-network-test
  namespace: daytwo-system
  labels:
    app.kubernetes.io/name: daytwo
    app.kubernetes.io/component: network-test
    app.kubernetes.io/part-of: daytwo
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: network-test
      app.kubernetes.io/part-of: daytwo
  template:
    metadata:
      labels:
        app.kubernetes.io/component: network-test
        app.kubernetes.io/part-of: daytwo
    spec:
      nodeSelector:
        daytwo.dev/network-test: "true"
      tolerations:
        - operator: Exists
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: never-starts
          # Nobody can own this domain, so nothing is pulled even where the policy is rewritten.
          image: daytwo.invalid/never-starts:0
          imagePullPolicy: Never
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
