cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend rest daytwo-operator
+0s offend answer 1 status with {"concerns":[{"problem":"planted","command":"","kind":"Cluster","name":"etcd"}]}
+0s end
breaks RemediesWork
