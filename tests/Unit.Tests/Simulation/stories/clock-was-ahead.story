# One snapshot from a clock that was ahead must not pause pruning for ever.
cluster chance=7 balancer=lb controllers=c0 workers=w0
+0s wrong-clock w0 7200 100
+120s idle-days 1
