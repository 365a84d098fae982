# Machines with static pods are rebuilt. The restore needs their kubelets.
cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0 origin=kubeadm kit=yes
+60s lose-disk c0
+20s daytwo cluster replace c0 --kit --yes
+300s lose-control-plane
+20s daytwo restore apply --kit --yes
+200s daytwo resume --yes
