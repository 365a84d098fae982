# A service that has stopped crashing must not be blamed for as long as its machine's clock was set back.
cluster chance=7 balancer=lb controllers=c0 workers=w0,w1
+0s wrong-clock w1 600 130
+10s crash-loop w1 kube-proxy 100
