cluster chance=1 balancer=lb controllers=c0 workers=w0,w1
+0s offend PATCH nodes/w0 {"metadata":{"annotations":{"daytwo.dev/nodeupgrade":"next"}},"spec":{"unschedulable":true}}
+0s offend PATCH nodes/w1 {"metadata":{"annotations":{"daytwo.dev/nodeupgrade":"next"}},"spec":{"unschedulable":true}}
breaks MaxUnavailableHolds
