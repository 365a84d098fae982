cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend write w0 /usr/local/bin/kubelet kubelet 1.37.0
+0s daytwo restart w0 kubelet
breaks ApiServersGoFirst
