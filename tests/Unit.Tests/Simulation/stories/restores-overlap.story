# A restore that has waited for the machines must not act on the plan that it made before another restore and its undo.
cluster chance=2012 balancer=lb controllers=c0 workers=w0
+0s daytwo restore apply --from-host c0 --yes
+3s daytwo restore apply --from-host c0 --yes
+3s daytwo restore undo --yes
+1s daytwo restore apply --from-host c0 --yes
+120s daytwo restore undo --yes
