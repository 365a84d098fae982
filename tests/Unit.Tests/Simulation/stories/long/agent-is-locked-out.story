# Agents whose own certificates have expired are locked out. 'status' must advise the rescue, since no restart helps.
cluster chance=8031 balancer=key controllers=store workers=backup
+40s apply CertRotation next {"authority":"Cluster"}
+1s idle-days 21
+0s delete CertRotation next
+0s crash-agent store 3
+10s apply CertRotation next {"renewIssuedBefore":"NOW"}
+10s idle-days 21
+0s patch CertRotation next {"paused":true}
+60s patch CertRotation next {"paused":true}
+3s power-cut store 3
+10s wrong-clock key 7200 60
+60s patch CertRotation next {"window":{"duration":"48h","schedule":"*/10 * * * *","timeZone":"Europe/Berlin"}}
+240s stale-watches store 60
+0s wrong-clock backup 600 5
+20s patch CertRotation next {"distrustOld":true}
+20s idle-days 1
+3s wrong-clock store -600 200
+120s power-cut key 15
+0s power-cut backup 35
+120s daytwo cluster keys backup
+40s wrong-clock key 7200 900
+10s patch CertRotation next {"hosts":["key"]}
+120s daytwo restore apply --from-host store --yes
+240s power-cut store 9
+10s wrong-clock key -7200 20
+10s idle-days 365
+3s crash-agent backup 36
+10s daytwo cluster replace backup --start-anew
+0s apply CertRotation next {"authority":"Etcd"}
+120s idle-days 365
+40s daytwo cluster apply
+20s patch CertRotation next {"authority":null}
+10s power-cut backup 16
+0s crash-agent key 11
+3s delete CertRotation next
+0s apply CertRotation next {"authority":"Cluster"}
+60s daytwo restore apply --from-host store --yes
