cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 1 status -o
+0s offend answer 0 status --ssh with {}
+0s offend stop w0 kube-proxy
+120s end
breaks WellAtTheEndIsTrue
