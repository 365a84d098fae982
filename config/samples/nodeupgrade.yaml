# Brings the whole cluster to a release of Kubernetes, on Saturday nights: the control plane first, then one worker after the other.
apiVersion: daytwo.dev/v1alpha1
kind: NodeUpgrade
metadata:
  name: v1.36.3
spec:
  version: v1.36.3
  window:
    schedule: "0 1 * * 6"
    duration: 5h
    timeZone: Europe/Berlin
