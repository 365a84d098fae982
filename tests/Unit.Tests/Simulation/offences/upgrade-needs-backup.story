cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend rest daytwo-operator
+200s apply NodeUpgrade next {"version":"v1.36.2","maxBackupAge":"2m"}
+0s offend PATCH nodeupgrades/next/status {"status":{"observedGeneration":1,"startedAt":"NOW"}}
breaks UpgradeNeedsBackup
