# A restore brings back the time before the Hosts. Their successors must not hide the Node that is down.
cluster chance=20270241 balancer=snapshot controllers=operator workers=update,etcd origin=adopted
+1s publish openssl
+10s daytwo restore undo --yes
+240s daytwo restore apply --from-host operator --yes
+240s apply NodeUpgrade next {"version":"v1.36.2"}
+3s publish openssl
+3s publish sudo
+20s patch NodeUpgrade next {"version":"v1.36"}
+0s local-data 2
+1s publish linux-image-amd64
+60s patch NodeUpgrade next {"version":"v1.36.2"}
+60s kill 8 daytwo restore undo --yes
+240s power-off etcd 900
+120s local-data 1
+60s daytwo restore apply --from-host operator --yes
+0s daytwo restore undo --yes
+40s interrupt 0 daytwo resume --yes
+1s publish openssl
+120s patch NodeUpgrade next {"paused":true}
+3s daytwo restore apply --yes
+10s power-off update 100
+20s local-data 1
+240s interrupt 1 daytwo restore undo --yes
+40s patch NodeUpgrade next {"version":null}
+240s crash-agent update 1
+40s cut-off snapshot 5
+3s daytwo restore apply --from-host operator --yes
+10s interrupt 0 daytwo drain etcd --delete-emptydir-data --timeout 5m
+120s local-data 2
+1s daytwo restore apply --from-host operator --yes
+1s publish linux-image-amd64
+0s daytwo restore apply --from-host operator --yes
+240s daytwo drain update --delete-emptydir-data --timeout 5m
+0s daytwo resume --yes
+60s crash-loop etcd kube-proxy 60
+10s daytwo resume --yes
+3s daytwo drain etcd --timeout 5m
+60s freeze update containerd 400
