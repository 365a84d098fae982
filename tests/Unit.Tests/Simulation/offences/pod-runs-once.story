cluster chance=1 balancer=lb controllers=c0 workers=w0,w1
+20s cut-off w1 200
+60s offend DELETE pods/ledger {"gracePeriodSeconds":0}
breaks PodRunsOnce
