cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 1 status with {"concerns":[{"problem":"planted","command":"","kind":"NodeUpgrade","name":"next"}]}
+0s stop w0 kube-proxy 200
breaks FaultsAreNamed
