# A completed upgrade is edited to reboot its workers. It must not be Complete before they have.
cluster chance=406 balancer=the controllers=update,main,node workers=machine,etcd
+0s apply NodeUpgrade next {"version":"v1.36.3"}
+253s patch NodeUpgrade next {"reboot":"Always"}
