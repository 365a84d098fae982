# As restore-loses-claim, but the kubelet registers its Node again, without the labels of its pool.
cluster chance=7 balancer=lb controllers=c0 workers=w0 pool=yes
+0s scale 3
+120s daytwo restore apply --yes
+120s daytwo resume --yes
+10s apply NodePool general {"max":2,"idleTimeout":"2m","instances":{"types":["m7i.large"],"capacity":["Spot","OnDemand"]},"ec2":{"region":"eu-central-1","endpoint":"https://ec2.example.com","interruptionQueue":"https://ec2.example.com/notices","credentialsSecret":{"name":"store"},"subnets":["subnet-a"],"image":"ami-1"}}
+10s stop POOLED kubelet 5
