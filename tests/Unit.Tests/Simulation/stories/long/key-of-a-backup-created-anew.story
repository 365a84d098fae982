# An EtcdBackup that was created anew relies on the snapshot of its namesake. When the key changes, it takes one that the key opens.
cluster chance=520017 balancer=lb controllers=c0 workers=w0
+120s delete EtcdBackup main
+0s apply EtcdBackup main {"source":{"endpoints":{"urls":["ETCD"],"clientCertificateSecret":{"name":"etcd-client"}}},"schedule":"@hourly","store":{"s3":{"bucket":"backups","prefix":"prod","endpoint":"https://s3.example.com","forcePathStyle":true,"credentialsSecret":{"name":"store"}}},"encryption":{"keySecret":{"name":"backup-key"}}}
+60s replace-key
