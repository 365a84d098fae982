cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend hang status
+0s offend rest daytwo-operator
+0s end
breaks RecoveryEnds
