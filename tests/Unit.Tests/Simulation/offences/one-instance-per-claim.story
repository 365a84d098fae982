cluster chance=1 balancer=lb controllers=c0 workers=w0 pool=yes
+0s offend launch-again
breaks OneInstancePerClaim
