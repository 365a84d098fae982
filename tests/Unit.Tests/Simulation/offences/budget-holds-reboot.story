cluster chance=1 balancer=lb controllers=c0 workers=w0,w1
+20s offend reboot w0
+1s offend reboot w1
breaks BudgetHolds
