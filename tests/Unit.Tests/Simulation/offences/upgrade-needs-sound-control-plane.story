cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0
+0s stop c1 kube-scheduler 200
+80s offend POST hosttasks {"apiVersion":"daytwo.dev/v1alpha1","kind":"HostTask","metadata":{"name":"c0","labels":{"daytwo.dev/nodeupgrade":"next"}},"spec":{"restart":{"unit":"etcd.service"}}}
breaks UpgradeNeedsSoundControlPlane
