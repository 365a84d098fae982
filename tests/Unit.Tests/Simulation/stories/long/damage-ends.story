# A finished one-off that has listed a damaged snapshot must not stay Degraded after the store has recovered.
cluster chance=7 balancer=lb controllers=c0 workers=w0,w1
+0s patch EtcdBackup main {"verification":"None"}
+0s store-garbles 400
+120s apply NodeUpgrade next {"version":"v1.36.2","maxBackupAge":"1m"}
