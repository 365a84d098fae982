cluster chance=1 balancer=lb controllers=c0 workers=w0
+20s offend POST pods/ledger/eviction {}
+3s offend reboot w0
breaks PodsShutDown
