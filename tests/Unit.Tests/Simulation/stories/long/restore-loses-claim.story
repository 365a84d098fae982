# A restore takes the NodeClaim of a running worker away. Its instance must not run on in silence.
cluster chance=7 balancer=lb controllers=c0 workers=w0 pool=yes
+0s scale 3
+120s daytwo restore apply --yes
+120s daytwo resume --yes
+10s apply NodePool general {"max":2,"idleTimeout":"2m","instances":{"types":["m7i.large"],"capacity":["Spot","OnDemand"]},"ec2":{"region":"eu-central-1","endpoint":"https://ec2.example.com","interruptionQueue":"https://ec2.example.com/notices","credentialsSecret":{"name":"store"},"subnets":["subnet-a"],"image":"ami-1"}}
