# The machine loses its power while it is sent the snapshot. The command must end, and say so.
cluster chance=1 balancer=lb controllers=c0 workers=w0 origin=kubeadm
+15s at-step 10 power-off
+0s daytwo restore apply --yes
+120s daytwo resume --yes
+60s end
