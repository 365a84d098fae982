# An uninstall ends a CA's replacement while only some controllers have dropped the old CA. The next CertRotation must finish that one.
cluster chance=23076 balancer=etcd controllers=snapshot,machine,update workers=backup,key,main origin=adopted pool=yes
+1s daytwo install
+60s daytwo install
+60s interrupt 0 daytwo install
+3s no-operator 20
+1s apply CertRotation next {}
+20s patch CertRotation next {"authority":"FrontProxy"}
+240s delete CertRotation next
+20s delete NodeClaim POOLED
+240s no-operator 200
+120s apply CertRotation next {"authority":"Cluster"}
+0s no-operator 200
+20s no-operator 60
+40s daytwo install
+240s patch CertRotation next {"distrustOld":false}
+60s daytwo install
+1s apply CertRotation next {"authority":"Etcd"}
+1s daytwo upgrade commit
+0s daytwo backup prune --keep-last 1 --yes
+3s daytwo install
+10s interrupt 1 daytwo upgrade undo
+20s crash-agent POOLED 11
+240s no-operator 60
+120s patch CertRotation next {"kubeletRequests":"Ignore"}
+40s patch CertRotation next {"kubeletRequests":"Approve"}
+240s patch CertRotation next {"kubeletRequests":null}
+10s patch CertRotation next {"distrustOld":true}
+0s daytwo uninstall --keep-namespace --ignore-operations
+0s daytwo uninstall --keep-namespace --ignore-operations
+1s delete NodeClaim POOLED
+60s crash-agent backup 2
+20s delete NodeClaim POOLED
+0s patch CertRotation next {"distrustOld":false}
