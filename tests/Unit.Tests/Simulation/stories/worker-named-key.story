# The store refuses an access key while a worker named "key" is off. The one does not follow from the other.
cluster chance=5 balancer=lb controllers=c0 workers=key,w1,w2
+180s power-off key 300
+200s store-refuses 100
