# A restore brings back a Host from before its first heartbeat. Its agent's silence must still show within 90 seconds.
cluster chance=7151 balancer=main controllers=backup workers=the,bucket pool=yes
+10s scale 3
+10s patch NodePool general {"expireAfter":"30s"}
+0s crash-operator 5
+40s daytwo restore apply --yes
+60s freeze bucket daytwo-agent 900
+40s publish openssl
+20s scale 1
+40s delete NodeClaim POOLED
