cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend write c0 /var/lib/daytwo/restore-epoch 7
+0s offend rest daytwo-
+0s delete Host lb
+0s delete Host c0
+0s delete Host w0
+0s apply Host c0 {}
+0s offend PATCH hosts/c0/status {"status":{"restoreEpoch":7}}
breaks UninstallEndsHold
