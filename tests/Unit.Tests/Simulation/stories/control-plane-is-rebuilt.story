# The kit brings back a lost control plane, although the first try is killed.
cluster chance=1 balancer=lb controllers=c0 workers=w0 origin=adopted kit=yes
+10s lose-control-plane
+10s kill 20 daytwo restore apply --kit --yes
