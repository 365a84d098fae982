cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0
+0s stop c1 etcd 100
+20s offend restart c0 etcd
breaks QuorumStays
