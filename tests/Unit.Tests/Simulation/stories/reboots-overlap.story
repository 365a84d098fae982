# The first reboot has moved all pods to w1. The second must not take them down.
cluster chance=5 balancer=lb controllers=c0 workers=w0,w1
+0s daytwo reboot w0
+20s daytwo reboot w1
