# When the newest snapshot vanishes, there is a new one within three minutes, or 'status' says so.
cluster chance=104 balancer=lb controllers=c0 workers=w0
+0s store-loses everything
