# The commands that 'status' prints must end the concern of an expiring certificate, also on a paused machine.
cluster chance=7 balancer=lb controllers=c0 workers=w0
+0s patch Host w0 {"paused":true}
+10s idle-days 365
