# 'uninstall' must name the instances that it leaves running, and 'status' how to remove the Node of one that has ended.
cluster chance=7 balancer=lb controllers=c0 workers=w0 pool=yes
+0s scale 3
+120s daytwo uninstall --keep-namespace
+240s reclaim POOLED
