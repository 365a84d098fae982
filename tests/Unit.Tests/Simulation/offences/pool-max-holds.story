cluster chance=1 balancer=lb controllers=c0 workers=w0 pool=yes
+0s patch NodePool general {"max":1}
+30s offend copy-claim
breaks PoolMaxHolds
