cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 0 status with {}
+0s offend rest daytwo-operator
+0s offend PATCH etcdbackups/main/status {"status":{"machines":{"problem":"planted"}}}
+1s end
breaks CopiesRecover
