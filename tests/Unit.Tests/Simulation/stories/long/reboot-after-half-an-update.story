# Status names packages that dpkg has not finished, also when the NodeUpgrade is gone, and nothing reboots their machine.
cluster chance=7 balancer=lb controllers=c0 workers=w0,w1
+0s bad-packages w0 400
+5s apply NodeUpgrade weekly {"system":{"updates":"Security"},"hosts":["w0"]}
+240s delete NodeUpgrade weekly
+120s daytwo reboot w0
