cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s patch Host w0 {"paused":true}
+1s offend POST hosttasks {"apiVersion":"daytwo.dev/v1alpha1","kind":"HostTask","metadata":{"name":"w0"},"spec":{"restart":{"unit":"kubelet.service"}}}
breaks PausedHostGetsNoOrder
