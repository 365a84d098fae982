# A restore test that has failed must not stay a concern once the spec has none.
cluster chance=5 balancer=lb controllers=c0 workers=w0,w1
+60s store-down 100
+0s idle-days 7
+120s patch EtcdBackup main {"drill":null}
