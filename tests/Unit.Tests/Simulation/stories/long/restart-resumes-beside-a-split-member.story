# The agent resumes a restart right after a boot. Its member does not answer yet, and is about to make the quorum.
cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0
+120s daytwo restart c0 etcd
+1s power-off c0 60
+20s split c1 100
