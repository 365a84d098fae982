cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s pin w0
+5s offend POST pods/pinned/eviction {}
+5s offend POST pods/pinned/eviction {}
+5s offend POST pods/pinned/eviction {}
+5s offend POST pods/pinned/eviction {}
breaks SuccessorsAreNotChased
