cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 1 status with {"concerns":[{"problem":"planted","command":"","kind":"Host","name":"w0","reason":"Silent"}]}
breaks BlameIsTrue
