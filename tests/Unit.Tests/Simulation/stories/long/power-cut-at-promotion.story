# The member that was asked to promote the new one loses its power. The remedy of 'status' finishes the replacement.
cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0
+0s lose-disk c1
+120s at-step 102 power-off
+0s daytwo cluster replace c1
+120s end
