# The old CA goes only after the store is back, and has the machines' files.
cluster chance=1 balancer=lb controllers=c0 workers=w0 origin=adopted kit=yes
+10s store-down 400
+0s apply CertRotation next {"authority":"Etcd","distrustOld":true}
