cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s patch Host w0 {"paused":true}
+1s apply HostTask w0 {"restart":{"unit":"kubelet.service"}}
+1s offend restart w0 kubelet
breaks PausedMachineIsLeftAlone
