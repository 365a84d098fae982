cluster chance=1 balancer=lb controllers=c0 workers=w0 origin=adopted kit=yes
+0s offend answer 1 restore
+30s lose-control-plane
+0s end
breaks RunbookWorks
