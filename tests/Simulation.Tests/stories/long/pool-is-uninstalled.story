# 'uninstall' must name the instances that it leaves running.
cluster chance=7 balancer=lb controllers=c0 workers=w0 pool=yes
+0s daytwo uninstall --keep-namespace
