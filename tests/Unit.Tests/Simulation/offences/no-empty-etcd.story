cluster chance=1 balancer=lb controllers=c0 workers=w0 origin=adopted
+0s offend remove c0 /var/lib/etcd
+0s offend restart c0 etcd
breaks NoEmptyEtcd
