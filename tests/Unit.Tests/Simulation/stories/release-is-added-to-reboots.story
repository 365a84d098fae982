# A worker that is being rebooted when the spec gets a new minor release must wait for the control plane.
cluster chance=7 balancer=lb controllers=c0 workers=w0,w1
+0s apply NodeUpgrade next {"reboot":"Always","hosts":["w0","w1"]}
+45s apply NodeUpgrade next {"version":"v1.37.1"}
