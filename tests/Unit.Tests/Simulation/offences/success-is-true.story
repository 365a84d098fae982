cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s offend answer 0 reboot
+0s daytwo reboot w0
breaks SuccessIsTrue
