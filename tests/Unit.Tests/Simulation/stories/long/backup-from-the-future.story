# A snapshot that a wrong clock has dated in the future must not pass for the recent backup of an upgrade.
cluster chance=7 balancer=lb controllers=c0 workers=w0
+0s wrong-clock w0 7200 100
+420s apply NodeUpgrade next {"version":"v1.36.2","maxBackupAge":"2m"}
