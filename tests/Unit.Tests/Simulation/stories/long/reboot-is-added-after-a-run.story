# A spec without a run follows one with a run. When reboots are then asked for, the workers still owe them.
cluster chance=1 balancer=lb controllers=c0 workers=w0,w1
+60s apply NodeUpgrade next {"system":{"updates":"Security"},"reboot":"IfRequired","acknowledge":["Downtime/lb","Downtime/c0"]}
+400s apply NodeUpgrade next {"version":"v1.36.1"}
+60s patch NodeUpgrade next {"reboot":"Always"}
