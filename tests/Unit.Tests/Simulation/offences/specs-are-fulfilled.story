cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 0 status with {}
+0s offend rest daytwo-operator
+0s apply NodeUpgrade next {"version":"v1.36.2"}
+0s end
breaks SpecsAreFulfilled
