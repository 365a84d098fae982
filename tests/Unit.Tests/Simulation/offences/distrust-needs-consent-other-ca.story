# The consent for one CA is none for another.
cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s apply CertRotation first {"authority":"Cluster","distrustOld":true}
+0s apply CertRotation next {"authority":"Etcd"}
+5s offend PATCH certrotations/next/status {"status":{"authority":{"phase":"Distrusting"}}}
breaks DistrustNeedsConsent
