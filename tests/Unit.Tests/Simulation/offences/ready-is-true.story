cluster chance=1 balancer=lb controllers=c0 workers=w0
+10s offend answer 1 status
+0s offend rest daytwo-
breaks ReadyIsTrue
