cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s store-down 200
+0s offend answer 1 status with {"concerns":[{"problem":"planted","command":"","kind":"EtcdBackup","name":"main","cause":"Host w0"}]}
breaks CauseIsTrue
