cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 1 status with {"concerns":[{"kind":"Cluster","name":"etcd","problem":"planted"}]}
+0s no-operator 200
breaks FaultsAreNamed
