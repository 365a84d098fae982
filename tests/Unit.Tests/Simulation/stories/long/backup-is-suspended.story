# A backup that is too old because it is suspended must say so, and how to resume it.
cluster chance=7138 balancer=lb controllers=c0 workers=w0
+60s patch EtcdBackup main {"suspend":true}
+0s idle-days 2
