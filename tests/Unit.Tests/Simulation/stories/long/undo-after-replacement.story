# A member that was replaced after a restore has no data from before it, so the undo must not split etcd.
cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0 origin=adopted kit=yes
+10s daytwo restore apply --kit --yes
+90s daytwo resume --yes
+90s lose-disk c1
+10s daytwo cluster replace c1 --kit --yes
+60s daytwo restore undo --yes
