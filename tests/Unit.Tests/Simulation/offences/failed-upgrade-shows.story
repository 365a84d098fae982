cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend rest daytwo-operator
+0s offend answer 0 status
+0s apply NodeUpgrade next {"version":"v1.36.2"}
+0s offend PATCH nodeupgrades/next/status {"status":{"failure":{"host":"w0"},"conditions":[{"type":"Ready","status":"False","reason":"Planted","message":"","observedGeneration":1,"lastTransitionTime":"NOW"}]}}
breaks FailedUpgradeShows
