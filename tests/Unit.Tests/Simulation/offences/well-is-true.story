cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 0 status
+0s stop w0 kube-proxy 200
breaks WellIsTrue
