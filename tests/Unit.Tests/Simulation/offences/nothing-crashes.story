cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend throw
breaks NothingCrashes
