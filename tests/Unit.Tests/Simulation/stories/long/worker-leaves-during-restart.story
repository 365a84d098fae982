# The task of a command ends when the pool terminates its machine.
cluster chance=1 balancer=lb controllers=c0 workers=w0 pool=yes
+20s freeze POOLED kubelet 900
+0s daytwo restart POOLED kubelet
+5s power-off POOLED 900
+0s reclaim POOLED
