# A report lists only the programs that run. The upgrade must not be Complete while one that is down has the old release.
cluster chance=3 balancer=lb controllers=c0 workers=w0,w1
+0s apply NodeUpgrade next {"version":"v1.36.2"}
+60s crash-loop w0 kube-proxy 200
