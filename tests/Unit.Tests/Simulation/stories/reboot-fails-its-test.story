# A reboot that fails leaves its worker cordoned. 'status' must say so, and its remedy must end that.
cluster chance=7 balancer=lb controllers=c0 workers=w0,w1
+0s daytwo reboot w1 --timeout 2m
+30s crash-loop w1 kube-proxy 300
