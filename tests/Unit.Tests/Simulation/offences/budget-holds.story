cluster chance=1 balancer=lb controllers=c0 workers=w0,w1
+20s offend DELETE pods/shop
+1s offend DELETE pods/shop
breaks BudgetHolds
