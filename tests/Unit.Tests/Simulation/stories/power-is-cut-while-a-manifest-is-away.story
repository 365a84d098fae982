# Nothing but the unit at boot puts etcd back. Then kubeadm upgrades the cluster.
cluster chance=1 balancer=lb controllers=c0 workers=w0 origin=kubeadm
+10s power-cut c0 4
+0s daytwo restart c0 etcd
+200s apply NodeUpgrade next {"version":"v1.37.0"}
