# No kind of drain takes local data, until the person follows the remedies. The upgrade gets its snapshot by itself.
cluster chance=1 balancer=lb controllers=c0 workers=w0,w1,w2 pool=yes
+0s local-data 4
+30s daytwo drain w0 --timeout 2m
+10s daytwo reboot w1
+10s daytwo cluster remove w1
+20s delete NodeClaim POOLED
+5s scale 0
+150s apply NodeUpgrade next {"version":"v1.36.2","maxBackupAge":"2m"}
