cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s apply CertRotation next {"authority":"Etcd"}
+5s offend PATCH certrotations/next/status {"status":{"authority":{"phase":"Distrusting"}}}
breaks DistrustNeedsConsent
