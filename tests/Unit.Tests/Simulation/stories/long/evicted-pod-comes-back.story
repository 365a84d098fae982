# The successor of a pod that names its node comes back to it. A drain must not wait for that one.
cluster chance=1 balancer=lb controllers=c0 workers=w0,w1
+0s pin w0
+30s daytwo reboot w0
+300s apply NodeUpgrade next {"reboot":"Always","hosts":["w0"],"drain":{"timeout":"3m"}}
