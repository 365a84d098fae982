cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend rest daytwo-operator
+0s offend answer 1 status with {"concerns":[{"problem":"planted","command":"","kind":"NodeUpgrade","name":"next"}]}
+0s offend be-honest-after 1450
+0s end
breaks RedHasCause
