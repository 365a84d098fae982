# An agent that answers again is not blamed while the rotation waits for its window.
cluster chance=8033 balancer=node controllers=operator,snapshot,key workers=update,etcd
+0s apply CertRotation next {"renewIssuedBefore":"NOW"}
+1s power-off key 5
+240s cut-off node 60
+40s daytwo cluster apply
+0s wrong-clock node -600 400
+20s cut-off etcd 200
+60s power-off operator 60
+240s power-off update 20
+240s patch CertRotation next {"renewIssuedBefore":null}
+120s wrong-clock operator 7200 5
+1s apply CertRotation next {}
+20s cut-off node 900
+0s patch CertRotation next {"renewIssuedBefore":"NOW"}
+20s power-off snapshot 900
+0s cut-off etcd 200
+240s wrong-clock snapshot 7200 100
+40s cut-off operator 60
+60s wrong-clock etcd 600 100
+1s apply CertRotation next {"renewIssuedBefore":"NOW"}
+40s daytwo etcd defragment
+120s patch CertRotation next {"renewIssuedBefore":null}
+0s power-off snapshot 200
+0s patch CertRotation next {"renewIssuedBefore":"NOW"}
+0s cut-off operator 20
+0s patch CertRotation next {"kubeletRequests":"Approve"}
+240s patch CertRotation next {"window":{"timeZone":"UTC","schedule":"*/10 * * * *","duration":"30s"}}
+40s patch CertRotation next {"window":{"duration":"48h","schedule":"@daily","timeZone":"Europe/Berlin"}}
+1s patch CertRotation next {"paused":true}
+0s cut-off node 100
+3s cut-off etcd 100
+0s apply CertRotation next {"renewIssuedBefore":"NOW"}
+60s wrong-clock update -600 100
+10s wrong-clock node 600 400
+60s power-off node 100
+40s cut-off key 200
+0s patch CertRotation next {"window":{"timeZone":"UTC","schedule":"@hourly","duration":"30s"}}
+240s daytwo cluster keys backup
+0s daytwo certs rescue
