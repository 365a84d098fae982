# Both CAs are replaced and dropped at once. Each refused login must end by a remedy that 'status' prints, or that the manual has.
cluster chance=7 balancer=lb controllers=c0 workers=w0,w1
+5s apply CertRotation next {"authority":"Cluster","distrustOld":true}
+400s apply CertRotation etcd {"authority":"Etcd","distrustOld":true}
