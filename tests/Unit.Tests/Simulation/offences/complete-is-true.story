cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s apply NodeUpgrade next {"version":"v1.36.2"}
+0s offend PATCH nodeupgrades/next/status {"status":{"conditions":[{"type":"Complete","status":"True","reason":"Planted","message":"","observedGeneration":1,"lastTransitionTime":"NOW"}]}}
breaks CompleteIsTrue
