cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s local-data 1
+15s offend POST pods/cache/eviction {}
breaks LocalDataNeedsConsent
