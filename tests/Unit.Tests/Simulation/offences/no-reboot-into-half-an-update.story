cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s bad-packages w0 600
+0s offend update w0
+10s offend reboot w0
breaks NoRebootIntoHalfAnUpdate
