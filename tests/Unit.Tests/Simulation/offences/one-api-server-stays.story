cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0
+0s offend restart c0 kube-apiserver
+0s offend restart c1 kube-apiserver
+1s offend restart c2 kube-apiserver
breaks OneApiServerStays
