cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 1 status with {"concerns":[{"problem":"planted","command":"","kind":"Operator","name":"daytwo","since":"2047-01-01T00:00:00Z"}]}
breaks SinceIsTrue
