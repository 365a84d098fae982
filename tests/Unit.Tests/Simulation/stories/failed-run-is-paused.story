# The worker stays cordoned and half configured, so 'status' must not say that all is well.
cluster chance=5 balancer=lb controllers=c0 workers=w0,w1
+0s bad-packages w0 400
+0s apply NodeUpgrade next {"system":{"updates":"Security"},"hosts":["w0"]}
+120s patch NodeUpgrade next {"paused":true}
