cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend rest daytwo-operator
+0s offend answer 1 status with {"concerns":[{"problem":"planted","command":"","kind":"EtcdBackup","name":"other","reason":"CertificateRejected"}]}
+0s end
breaks FailureHasCause
