# A NodeUpgrade must not reboot w0 with its pods while the command has w1 cordoned.
cluster chance=1 balancer=lb controllers=c0 workers=w0,w1
+0s daytwo reboot w1
+10s apply NodeUpgrade next {"reboot":"Always","hosts":["w0"]}
