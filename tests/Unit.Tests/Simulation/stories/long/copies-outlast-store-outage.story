# The problem with the machines' copies ends when the store is back.
cluster chance=1 balancer=lb controllers=c0 workers=w0 origin=adopted kit=yes
+10s store-down 300
+10s patch EtcdBackup main {"retention":{"keepLast":3}}
+30s daytwo backup now
