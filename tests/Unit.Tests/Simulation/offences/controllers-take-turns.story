cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0
+60s daytwo restart c0 kube-apiserver
+5s offend POST hosttasks {"apiVersion":"daytwo.dev/v1alpha1","kind":"HostTask","metadata":{"name":"c1"},"spec":{"restart":{"unit":"etcd.service"}}}
breaks ControllersTakeTurns
