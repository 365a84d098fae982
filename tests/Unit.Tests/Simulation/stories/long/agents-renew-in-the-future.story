# Agents that renew while all clocks are ahead are locked out after the correction. 'status' must advise the rescue, and that must help.
cluster chance=16491 balancer=store controllers=main workers=snapshot origin=kubeadm
+40s patch Host snapshot {"paused":true}
+40s patch Host main {"window":null}
+10s crash-operator 3
+20s patch Host snapshot {"repair":{"after":"30s"}}
+10s patch Host main {"paused":false}
+10s patch Host store {"paused":null}
+0s wrong-clock store -7200 20
+3s wrong-clock snapshot 7200 200
+120s patch Host snapshot {"repair":{"after":"20m"}}
+0s daytwo backup now
+60s wrong-clock main 7200 200
+60s idle-days 365
+3s wrong-clock snapshot 7200 100
+10s wrong-clock store 600 20
+3s idle-days 7
+1s no-boot main 1500
+60s no-boot store 400
+240s wrong-clock main -7200 900
+0s no-boot snapshot 1500
+0s idle-days 7
+240s interrupt 14 daytwo backup now
+60s wrong-clock store 7200 900
+1s daytwo backup now
+10s no-boot main 400
+1s patch Host store {"repair":{"rebootTimeout":"20m"}}
+3s daytwo backup now
+240s patch Host main {"repair":{"after":"2m"}}
+20s patch Host store {"window":{"timeZone":"Europe/Berlin","schedule":"@daily","duration":"30s"}}
+3s wrong-clock store -600 100
+0s wrong-clock main 600 100
+20s idle-days 21
+60s power-cut main 7
+0s daytwo restart main etcd
+1s wrong-clock store -600 200
+0s wrong-clock snapshot 600 100
+60s power-cut main 2
+0s daytwo restart main kube-apiserver
+60s patch Host snapshot {"window":{"timeZone":"UTC","schedule":"@hourly","duration":"2m"}}
