# A worker of a pool that joins while both CAs are trusted must come to trust the new one, too.
cluster chance=7 balancer=lb controllers=c0 workers=w0 pool=yes
+0s apply CertRotation next {"authority":"Cluster"}
+300s scale 3
