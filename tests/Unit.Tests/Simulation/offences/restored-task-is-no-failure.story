cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 1 status with {"concerns":[{"problem":"the cluster was restored from a backup since","command":"","kind":"NodeUpgrade","name":"next"}]}
breaks RestoredTaskIsNoFailure
