# A drain also ends if the pod that names its node arrives after the drain has begun.
cluster chance=1 balancer=lb controllers=c0 workers=w0
+0s daytwo drain w0 --delete-emptydir-data --timeout 2m
+20s pin w0
