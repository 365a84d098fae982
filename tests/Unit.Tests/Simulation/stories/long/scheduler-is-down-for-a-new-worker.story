# Pods do not move to their new worker, which then ends as idle. When the scheduler is back, they must get another one.
cluster chance=1 balancer=lb controllers=c0 workers=w0 pool=yes
+0s patch NodePool general {"min":0,"idleTimeout":"2m"}
+10s scale 2
+120s stop c0 kube-scheduler 900
+10s reclaim POOLED
+300s local-data 0
