cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend hang status -o
+0s offend rest daytwo-operator
+0s offend hang backup
+0s daytwo backup now
+0s end
breaks WorkEnds
